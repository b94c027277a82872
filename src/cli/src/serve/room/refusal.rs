//! Why a request to the room is refused: a status, and a sentence for people.

use std::fmt;
use std::time::Duration;

use axum::http::StatusCode;
use labs::BadCode;

use super::limits;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Refusal {
    /// With what is wrong, as a clause.
    Malformed(String),
    WrongKey,
    OtherSite,
    OtherHost,
    Unseated,
    RunGone,
    Method,
    TooSlow,
    Closed,
    MovedOn,
    /// With the most bytes that are taken.
    TooLarge(usize),
    NotJson,
    BadRun(BadCode),
    TooManyPlates,
    /// With how long to wait.
    TooFast(Duration),
    NoRandomness,
}

impl Refusal {
    pub(super) fn malformed(what: impl fmt::Display) -> Self {
        Self::Malformed(what.to_string())
    }

    pub(super) fn status(&self) -> StatusCode {
        match self {
            Self::Malformed(_) => StatusCode::BAD_REQUEST,
            Self::WrongKey => StatusCode::UNAUTHORIZED,
            Self::OtherSite | Self::OtherHost | Self::Unseated => StatusCode::FORBIDDEN,
            Self::RunGone => StatusCode::NOT_FOUND,
            Self::Method => StatusCode::METHOD_NOT_ALLOWED,
            Self::TooSlow => StatusCode::REQUEST_TIMEOUT,
            Self::Closed | Self::MovedOn => StatusCode::CONFLICT,
            Self::TooLarge(_) => StatusCode::PAYLOAD_TOO_LARGE,
            Self::NotJson => StatusCode::UNSUPPORTED_MEDIA_TYPE,
            Self::BadRun(_) | Self::TooManyPlates => StatusCode::UNPROCESSABLE_ENTITY,
            Self::TooFast(_) => StatusCode::TOO_MANY_REQUESTS,
            Self::NoRandomness => StatusCode::INTERNAL_SERVER_ERROR,
        }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Malformed(what) => write!(f, "The request is malformed: {what}."),
            Self::WrongKey => f.write_str("The key is missing or wrong. Open the address that the server printed."),
            Self::OtherSite => f.write_str("Only the course's own pages can use the room."),
            Self::OtherHost => f.write_str("The room does not know this name. Start the server with it as --address."),
            Self::Unseated => f.write_str("The room has no seat for this page. Tell the presenter."),
            Self::RunGone => f.write_str("That run was taken back, or has made way for newer ones."),
            Self::Method => f.write_str("The room takes GET, PUT, POST and DELETE."),
            Self::TooSlow => f.write_str("The request took too long to arrive. Send it again."),
            Self::Closed => f.write_str("The room is closed."),
            Self::MovedOn => f.write_str("The room has moved on: that question is not open."),
            Self::TooLarge(most) => write!(f, "The request is too large: the limit is {most} bytes."),
            Self::NotJson => f.write_str("Send the request as application/json."),
            Self::BadRun(why) => write!(f, "The run can't be opened: {why}."),
            Self::TooManyPlates => write!(f, "The room counts up to {} challenges a seat.", limits::PLATES_PER_SEAT),
            Self::TooFast(_) => f.write_str("Too many requests came from this address. Try again in a moment."),
            Self::NoRandomness => f.write_str("The system gave no random numbers for the room's id. Try again."),
        }
    }
}
