import { knownFields } from '@nexus/governance/credentials'
import { roleOptions } from '../shared/named-calls.ts'
import { reasonOptions } from '../shared/reason.ts'
import { type TransactOptions, type TransactSettings, writeOptions } from '../shared/transact.ts'

export const ADDRESS = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8'
export const FIELDS = `${[...knownFields.keys()].join(', ')}, or a field that a rail asks for`

export const sendOptions = { ...reasonOptions, ...writeOptions, ...roleOptions }

/** Issuers and holders need no role. A decision of the NVM uses the role COMPETENCE. */
export const senderSettings = ({ asCalls }: TransactOptions): TransactSettings => (asCalls ? { sender: 'role' } : {})
