use std::cell::RefCell;
use std::sync::Arc;

use crate::Env;
use crate::output::emit;

thread_local! {
    /// The node that is taking a step.
    pub(crate) static CURRENT: RefCell<Arc<Env>> = RefCell::default();
}

/// The name of a known bug, for the probes with which Labrys patches a library. Adapters do not use
/// it.
pub struct Bug(pub &'static str);

impl Bug {
    /// Returns whether the fix is switched on. That can happen at any step of a run.
    pub fn is_fixed(&self) -> bool {
        CURRENT.with_borrow(|env| {
            if env.settings.get("fixes").is_some_and(|fixes| fixes == "watched") {
                emit!("probe {}", self.0);
                return true;
            }
            let has_passed = |time: &str| time.parse().is_ok_and(|t| env.now().as_nanos() >= t);
            env.settings.get("fixes").into_iter().flat_map(|fixes| fixes.split('+')).any(|fix| {
                let mut fields = fix.split('@');
                fields.next() == Some(self.0)
                    && fields.nth(env.id as usize - 1).is_none_or(has_passed)
            })
        })
    }

    /// Reports the faulty condition if it holds and the fix is off. Returns whether the fix must
    /// act: the condition holds, and the fix is on.
    pub fn probe(&self, is_faulty: bool) -> bool {
        if !is_faulty || self.is_fixed() {
            return is_faulty;
        }
        emit!("probe {}", self.0);
        false
    }
}
