/**
 * A kept programme runs on the ports on which it was recorded, because its chain has the URLs of its site and operators. They lie
 * below those of `freePorts`, and are not the manual's.
 */
import { claimFixedPorts } from '../../support/fixed-ports.ts'

/** In place of the guide's 7400. */
export const NODE_PORT = 17_400
export const WORLD_PORTS = { chain: 17_300, weather: 17_301, pawapay: 17_302, sms: 17_303, siren: 17_304 }
export const SECOND_CHAIN_PORT = 17_305
export const SITE_HOST = `127.0.0.1:${NODE_PORT + 10}`
export const BRIDGE = `--bridge http://127.0.0.1:${NODE_PORT + 12} --token-file node/payments/sales.token`

/** Waits until no other process has a kept programme, and keeps the ports until this process ends. */
export const claimPorts = (): Promise<void> => claimFixedPorts(NODE_PORT)
