/** The providers that have an API. Each name is that of its folder, of its template, and of its field in a connection file. */
export { pawapay } from './pawapay/provider.ts'
export { stellar } from './stellar/provider.ts'
export { token } from './token/provider.ts'
