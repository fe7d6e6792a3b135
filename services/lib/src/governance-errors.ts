/** Error codes that several governance actions share. */
import type { ChainErrorCode } from './errors.ts'

export type DecisionErrorCode = ChainErrorCode | 'no-governance' | 'bad-decision-id' | 'no-such-decision'

export type RailErrorCode = ChainErrorCode | 'no-rails' | 'no-rail' | 'bad-rail' | 'no-such-rail'
