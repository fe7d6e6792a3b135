/** The token that a test deployment brings: anyone can mint it. */
export const testToken = { symbol: 'nxUSD', decimals: 6 }
