//! Dates, for runs that stand for years.

use sim::Time;

/// The names of the months, each with its number of days. There are no leap years.
const MONTHS: [(&str, u64); 12] = [
    ("Jan", 31),
    ("Feb", 28),
    ("Mar", 31),
    ("Apr", 30),
    ("May", 31),
    ("Jun", 30),
    ("Jul", 31),
    ("Aug", 31),
    ("Sep", 30),
    ("Oct", 31),
    ("Nov", 30),
    ("Dec", 31),
];
const YEAR: u64 = 365;

/// The years that a run stands for, from the first of January on.
#[derive(Clone, Copy, Debug)]
pub struct Calendar {
    pub years: u32,
    /// The end of the run.
    pub end: Time,
    /// These are pointers, so that the page fetches their code with the protocol that makes a calendar.
    date: fn(Self, Time) -> String,
    periods: fn(Self) -> Vec<(Time, String)>,
}

impl PartialEq for Calendar {
    fn eq(&self, other: &Self) -> bool {
        (self.years, self.end) == (other.years, other.end)
    }
}

impl Eq for Calendar {}

impl Calendar {
    /// Creates the calendar of a run that stands for so many years.
    pub fn new(years: u32, end: Time) -> Self {
        Self { years, end, date: Self::find_date, periods: Self::list_periods }
    }

    fn days(self) -> u64 {
        YEAR * u64::from(self.years.max(1))
    }

    /// Returns a moment's date: `11 Feb` in a run of one year, and else `year 3`.
    pub fn date(self, at: Time) -> String {
        (self.date)(self, at)
    }

    fn find_date(self, at: Time) -> String {
        let mut day = (at.0 * self.days() / self.end.0.max(1)).min(self.days() - 1);
        if self.years > 1 {
            return ["year ", &(day / YEAR + 1).to_string()].concat();
        }
        for (name, length) in MONTHS {
            if day < length {
                return [&(day + 1).to_string(), " ", name].concat();
            }
            day -= length;
        }
        unreachable!("the months fill a year")
    }

    /// Returns the start and the name of each month, or of each year if there are several.
    pub fn periods(self) -> Vec<(Time, String)> {
        (self.periods)(self)
    }

    fn list_periods(self) -> Vec<(Time, String)> {
        let (mut periods, mut day) = (Vec::new(), 0);
        while day < self.days() {
            let nth = periods.len();
            let (name, length) =
                if self.years > 1 { ((nth + 1).to_string(), YEAR) } else { (MONTHS[nth].0.to_owned(), MONTHS[nth].1) };
            periods.push((Time((day * self.end.0).div_ceil(self.days())), name));
            day += length;
        }
        periods
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_moment_has_the_date_of_its_period() {
        let year = Calendar::new(1, Time(14_600_000));
        let dates = [0, 1_239_999, 1_240_000, 14_600_000].map(|at| year.date(Time(at)));
        assert_eq!(dates, ["1 Jan", "31 Jan", "1 Feb", "31 Dec"]);
        assert!(year.periods().iter().all(|(start, name)| year.date(*start) == ["1 ", name].concat()));
        let decade = Calendar { years: 10, ..year };
        assert_eq!([0, 1_460_000, 14_600_000].map(|at| decade.date(Time(at))), ["year 1", "year 2", "year 10"]);
        assert_eq!([year, decade].map(|calendar| calendar.periods().len()), [12, 10]);
    }
}
