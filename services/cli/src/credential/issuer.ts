import { fieldId } from '@nexus/governance/credentials'
import type { Address, Hex } from 'viem'
import { act, type RecordCall, type RecordPlan, type WriteOptions } from '../shared/act-by-role.ts'
import { parseAddress } from '../shared/suite.ts'

export const setIssuerCall = (issuer: Address, field: Hex, allowed: boolean): RecordCall => ({
  contract: 'CompetenceCredentials',
  function: 'setIssuer',
  args: [issuer, field, allowed],
})

export const setIssuer =
  (allowed: boolean) =>
  async (text: string, options: WriteOptions & { field: string[] }): Promise<void> => {
    const issuer = parseAddress(text)
    const fields = options.field.map(fieldId)
    const plan: RecordPlan = {
      title: allowed ? 'Appoint an issuer of credentials' : 'Remove an issuer of credentials',
      calls: fields.map(field => setIssuerCall(issuer, field, allowed)),
      effects: { issuer, fields, allowed },
      rows: [
        ['issuer', issuer],
        ['fields', options.field.join(', ')],
      ],
    }
    await act(options, async () => plan, { restricted: true })
  }
