/** Titles of the tests of contracts that run without coverage: instrumentation costs gas, and makes long comparisons and searches too slow. */
export const NOT_INSTRUMENTED =
  '[Gg]as of|costs? at most|below the size limit|limits of gas|on random formulas|history of its evidence|in whatever pieces|for every count of ballots|INV-POST-[24]|five hundred'
