//! Storage that holds one value of each type, so that its owner doesn't have to name them.

use core::any::Any;
use core::cell::RefCell;
use std::rc::Rc;

/// One value of each type.
#[derive(Default)]
pub struct TypeMap(RefCell<Vec<Rc<dyn Any>>>);

impl TypeMap {
    /// Drops all values.
    pub fn clear(&self) {
        drop(self.0.take());
    }

    /// Returns the value of this type, inserting the default if there is none.
    pub fn get_or_default<T: Default + 'static>(&self) -> Rc<T> {
        let known = self.0.borrow().iter().find(|one| one.is::<T>()).cloned();
        known.and_then(|one| one.downcast().ok()).unwrap_or_else(|| {
            let fresh = Rc::<T>::default();
            self.0.borrow_mut().push(Rc::clone(&fresh) as Rc<dyn Any>);
            fresh
        })
    }
}

#[cfg(test)]
mod tests {
    use core::cell::Cell;

    use super::*;

    #[test]
    fn each_type_has_a_value_of_its_own_and_keeps_it() {
        let memory = TypeMap::default();
        memory.get_or_default::<Cell<u8>>().set(3);
        memory.get_or_default::<Cell<u16>>().set(4);
        assert_eq!((memory.get_or_default::<Cell<u8>>().get(), memory.get_or_default::<Cell<u16>>().get()), (3, 4));
        assert_eq!(memory.get_or_default::<Cell<u32>>().get(), 0);
    }
}
