//! The reasons for rejecting a request to the room, each with an HTTP status and a message for the user.

use std::fmt;
use std::time::Duration;

use axum::http::StatusCode;

use super::limits;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum RoomError {
    Malformed { reason: String },
    WrongKey,
    CrossOrigin,
    UntrustedHost,
    NoSeat,
    RunNotFound,
    MethodNotAllowed,
    BodyTimeout,
    RoomClosed,
    QuestionClosed,
    NotOpenToSeat,
    TooManyTurns,
    InvalidTurn,
    BodyTooLarge { bytes_max: usize },
    NotJson,
    InvalidRun(labs::DecodeError),
    TooManyChallenges,
    RateLimited { retry_after: Duration },
    NoRandomness,
}

impl RoomError {
    /// Takes a clause that completes "The request is malformed: …".
    pub(super) fn malformed(reason: impl fmt::Display) -> Self {
        Self::Malformed { reason: reason.to_string() }
    }

    pub(super) fn status(&self) -> StatusCode {
        match self {
            Self::Malformed { .. } => StatusCode::BAD_REQUEST,
            Self::WrongKey => StatusCode::UNAUTHORIZED,
            Self::CrossOrigin | Self::UntrustedHost | Self::NoSeat => StatusCode::FORBIDDEN,
            Self::RunNotFound => StatusCode::NOT_FOUND,
            Self::MethodNotAllowed => StatusCode::METHOD_NOT_ALLOWED,
            Self::BodyTimeout => StatusCode::REQUEST_TIMEOUT,
            Self::RoomClosed | Self::QuestionClosed | Self::NotOpenToSeat | Self::TooManyTurns => StatusCode::CONFLICT,
            Self::BodyTooLarge { .. } => StatusCode::PAYLOAD_TOO_LARGE,
            Self::NotJson => StatusCode::UNSUPPORTED_MEDIA_TYPE,
            Self::InvalidRun(_) | Self::InvalidTurn | Self::TooManyChallenges => StatusCode::UNPROCESSABLE_ENTITY,
            Self::RateLimited { .. } => StatusCode::TOO_MANY_REQUESTS,
            Self::NoRandomness => StatusCode::INTERNAL_SERVER_ERROR,
        }
    }
}

impl fmt::Display for RoomError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Malformed { reason } => write!(f, "The request is malformed: {reason}."),
            Self::WrongKey => f.write_str("The key is missing or wrong. Open the address that the server printed."),
            Self::CrossOrigin => f.write_str("Only the course's own pages can use the room."),
            Self::UntrustedHost => {
                f.write_str("The room doesn't know this host name. Pass it to the server as --address.")
            }
            Self::NoSeat => f.write_str("The room has no seat for this page. Tell the presenter."),
            Self::RunNotFound => f.write_str("That run was withdrawn, or replaced by newer ones."),
            Self::MethodNotAllowed => f.write_str("The room accepts only GET, HEAD, PUT, POST and DELETE."),
            Self::BodyTimeout => f.write_str("The request took too long to arrive. Send it again."),
            Self::RoomClosed => f.write_str("The room is closed."),
            Self::QuestionClosed => f.write_str("The room has moved on: that question is not open."),
            Self::NotOpenToSeat => f.write_str("The projected lab isn't open to this page now."),
            Self::TooManyTurns => f.write_str("Other turns are waiting. Try again in a moment."),
            Self::InvalidTurn => f.write_str("A turn is one stroke, or one press on a machine or a link."),
            Self::BodyTooLarge { bytes_max } => write!(f, "The request is too large: the limit is {bytes_max} bytes."),
            Self::NotJson => f.write_str("Send the request as application/json."),
            Self::InvalidRun(error) => write!(f, "The run can't be opened: {error}."),
            Self::TooManyChallenges => {
                write!(f, "The room counts up to {} challenges per seat.", limits::CHALLENGES_PER_SEAT)
            }
            Self::RateLimited { .. } => f.write_str("Too many requests came from this address. Try again in a moment."),
            Self::NoRandomness => f.write_str("The server couldn't generate a random id for the room. Try again."),
        }
    }
}
