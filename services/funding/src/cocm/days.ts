/** The times of a COCM round's teller and guard, in days. By default, a post that is voided late can still be corrected. */
export const DEFAULT_POST_DAYS = 14
export const DEFAULT_WINDOW_DAYS = 7
