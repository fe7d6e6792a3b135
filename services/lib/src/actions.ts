/** The part of the SDK that is the same in Node and in browsers. */

// Errors
export { NexusError } from '@nexus/kit/errors'

// Pricing

// Pools and covers

// Payouts

// Governance

// Funding rounds

// Contracts
export { sendPrepared } from './write.ts'
