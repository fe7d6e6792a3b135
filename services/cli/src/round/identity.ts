import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { registerAsPerson, renewAttestation, strikeDonor } from '@nexus/funding/actions/gifts'
import { readOwnGate, revokeCall } from '@nexus/funding/chain/attester'
import { attestationsAbi } from '@nexus/funding/chain/gate'
import { type ColumnNames, plainPerson, type Resident, readResidents } from '@nexus/funding/residents'
import { planAttestations } from '@nexus/funding/review/attestations'
import { findRevokedResidents, planAccountRevocation, planRevocations } from '@nexus/funding/review/revocations'
import { inputError } from '@nexus/kit/errors'
import type { Address, Hex } from 'viem'
import { planAction } from '../shared/declared.ts'
import { flag, negated, optional, required } from '../shared/fields.ts'
import { readBytes } from '../shared/files.ts'
import { listed, rows } from '../shared/output.ts'
import { type ListInput, peopleListChoices, peopleListOptions } from '../shared/people-list.ts'
import { parseHash } from '../shared/release.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { send } from '../shared/write.ts'
import { roundAt } from './chain.ts'
import { commandContext, roundCommand, withRound } from './declared.ts'
import { EXAMPLE_ACCOUNT, EXAMPLE_ROUND, roundArgument } from './fields.ts'
import { gateArgument, parseScore } from './gate.ts'
import { planIndexingAfter } from './indexing.ts'

async function parseResidents(
  input: Pick<ColumnNames, 'accountColumn' | 'personColumn'> &
    ListInput &
    Partial<Record<'account' | 'person' | 'list', string>>,
): Promise<Resident[]> {
  const { account, person, list } = input
  try {
    if (list !== undefined && account === undefined && person === undefined) {
      const bytes = await readBytes(list)
      return readResidents(bytes, { ...input, ...peopleListChoices(input) })
    }
    if (list === undefined && account !== undefined && person !== undefined)
      return [{ account: parseAddress(account).toLowerCase() as Address, person: plainPerson(person) }]
  } catch (error) {
    throw refusalAsInputError(error, list === undefined ? {} : { file: list })
  }
  throw inputError('usage', 'give either an account with --person ID, or a table of residents with --list FILE')
}

const LIST_IS_OLD =
  'The list seems out of date: you have attested other wallets for these residents. Put each new wallet into the list, or end a false one with nexus round revoke'

const MUST_REGISTER =
  'This account was revoked. To keep its donations, it must also register again in each round: nexus round register ROUND --account'

export const attest = transaction({
  description:
    'Attest that residents are persons: one by account and number in your register, or a table of them. Prints the ID of each attestation. Only the attester of the identity check can. It also indexes them, so that a first donation needs no scan. Running it again skips those who are attested. A list also skips the accounts that you have revoked.',
  example: `${EXAMPLE_ROUND} --list residents.csv`,
  args: { gate: gateArgument, account: optional('account', 'Address of the resident') },
  options: {
    person: optional('id', 'Number of the resident in your register. On chain it becomes a pseudonym'),
    list: optional('file', 'Table of residents instead, as CSV or .xlsx, with columns such as "account" and "person"'),
    revokeUnlisted: flag('Revoke your attestations that the list lacks, in all your identity checks'),
    ...peopleListOptions,
    accountColumn: optional('name', 'Name of the column of accounts, if it is called something else'),
    personColumn: optional('name', 'Name of the column of persons, if it is called something else'),
    score: optional(
      'n',
      'Score in the attestation (default: the lowest that the identity check accepts)',
      parseScore('bad-score'),
    ),
    index: negated('Do not index the attestations. That saves gas, and each first donation then scans the chain'),
  },
  abi: attestationsAbi,
  needsKey: true,
  async plan(input, deps) {
    const named = await parseResidents(input)
    const { network, account } = deps
    const gate = await readOwnGate(network, input.gate, account.address)
    const { score = gate.threshold } = input
    if (score < gate.threshold)
      throw inputError('bad-score', `--score ${score} is too low: this identity check wants at least ${gate.threshold}`)
    const isList = input.list !== undefined
    if (input.revokeUnlisted && !isList) throw inputError('usage', '--revoke-unlisted needs --list')
    const wish = { gate, residents: named, score, isList }
    const { calls, leftOut, existing, unlisted, replacements } = await planAttestations(network, account, wish)
    const returning = await findRevokedResidents(network, gate, isList ? [] : named.map(one => one.account))
    const residents = named.filter(one => !leftOut.includes(one.account))
    if (leftOut.length > 0 && !input.json)
      process.stderr.write(
        `You have revoked these accounts, so they are left out. To let one return, attest it alone, with --person:\n  ${leftOut.join('\n  ')}\n`,
      )
    const unlistedAccounts = unlisted.map(one => one.account)
    const replacementLines = replacements.map(({ account, replaces }) => `${account} in place of ${replaces}`)
    if (input.revokeUnlisted)
      calls.push(
        ...(await planRevocations(
          network,
          gate,
          unlisted.map(one => one.attestation),
        )),
      )
    else if (unlistedAccounts.length > 0 && !input.json)
      process.stderr.write(
        `warning: these accounts still count, though the list lacks them or names another person. To end that, add --revoke-unlisted:\n  ${unlistedAccounts.join('\n  ')}\n`,
      )
    /** The output is only the table, because users write it to a file. */
    const table = (uids: ReadonlyMap<string, Hex>) => {
      const attested = named.map(one => ({ account: one.account, attestation: uids.get(one.account) ?? null }))
      const lines = attested.map(one => `${one.account},${one.attestation ?? ''}`)
      return { json: { attested }, text: ['account,attestation', ...lines].join('\n') }
    }
    const before = table(existing)
    const toBeMade = new Set(residents.map(one => one.account)).size - existing.size
    const indexing = input.index ? await planIndexingAfter(deps, gate, [...existing.values()], toBeMade) : undefined
    const plan = {
      calls: [],
      effects: {
        gate: input.gate,
        residents: residents.length,
        score,
        unlisted,
        replacements,
        removed: leftOut,
        indexing: indexing?.cost ?? null,
      },
      text: rows('Attest residents', [
        ['residents', `${residents.length}, of whom ${existing.size} have a valid attestation already`],
        ['score', `${score}`],
        ...listed('revoked', input.revokeUnlisted ? unlistedAccounts : []),
        ['transactions', `${calls.length}`],
        ...(indexing?.rows ?? []),
        ...listed('WARNING', replacements.length > 0 ? [LIST_IS_OLD, ...replacementLines] : []),
        ...listed(
          'next',
          returning.map(one => `${MUST_REGISTER} ${one}`),
        ),
      ]),
      json: { ...before.json, transactions: undefined }, // the document lists attestations instead
      unsentText: before.text,
    }
    if (calls.length === 0 && !indexing?.cost) return plan
    return {
      ...plan,
      async execute() {
        const transactions = await send(deps, calls)
        const uids = new Map<string, Hex>(existing)
        for (const { event, args } of transactions.flatMap(({ events }) => events)) {
          const { recipient, uid } = args as { recipient?: Address; uid?: Hex } // as `Attested` has them
          if (event === 'Attested' && recipient && uid) uids.set(recipient.toLowerCase(), uid)
        }
        const made = [...uids].flatMap(([one, uid]) => (existing.get(one as Address) === uid ? [] : uid)) // keys are accounts
        await indexing?.send(made)
        return table(uids)
      },
    }
  },
})

const parseRevoked = (text: string, name: string): { account: Address } | { attestation: Hex } =>
  text.length > EXAMPLE_ACCOUNT.length + 2 ? { attestation: parseHash(text, name) } : { account: parseAddress(text) }

export const revoke = transaction({
  description:
    'Revoke the attestations of an account, such as a lost wallet, so that no list attests it again. Only the attester of the identity check can. For false donors, use `nexus round remove`.',
  example: `${EXAMPLE_ROUND} ${EXAMPLE_ACCOUNT}`,
  args: {
    gate: gateArgument,
    attestation: required('account', 'Address of the account, or the ID of one attestation', parseRevoked),
  },
  abi: attestationsAbi,
  async plan({ gate: address, attestation: named }, { network, account }) {
    const gate = await readOwnGate(network, address, account.address)
    const { calls, uids, wasAttested } =
      'account' in named
        ? await planAccountRevocation(network, gate, named.account)
        : { calls: [revokeCall(gate, named.attestation)], uids: [named.attestation], wasAttested: true }
    if (!wasAttested)
      throw inputError(
        'no-attestation',
        'you have not attested this account since this network began: check the address',
        named,
      )
    const effects = 'account' in named ? { ...named, attestations: uids } : named
    return {
      calls,
      effects,
      text: rows('Revoke an attestation', [
        ...listed('account', 'account' in named ? [named.account] : []),
        ...listed('attestation', uids.length > 0 ? uids : ['none: all are revoked already']),
      ]),
      json: effects,
      nextStep: [
        'For a lost wallet, attest the new one under the same number. The donor then runs `nexus round register ROUND` with it. Do not remove the old one, because its refunds would go to the lost wallet.',
        'A false donor still counts in a plain round: run `nexus round remove ROUND ACCOUNT` before the middle of the review. A COCM round needs no strike.',
      ].join('\n'),
    }
  },
})

export const register = transaction({
  description:
    'Register as a person in a round. Optional: your first `nexus round give` does the same. If your attestation was revoked, register with the new one before the review ends, so that your donations stay.',
  example: `${EXAMPLE_ROUND}`,
  args: { round: roundArgument },
  options: {
    attestation: optional(
      'uid',
      'ID of the attestation that you are one person (default: the one that is found for the account)',
      parseHash,
    ),
    account: optional(
      'address',
      'Account whose revoked attestation you renew (default: your own). Anyone can do this',
      parseAddress,
    ),
  },
  actions: [registerAsPerson, renewAttestation],
  async plan(input, deps) {
    const { round, account } = input
    const view = await roundAt(deps.network, round)
    const spec = {
      values: { round, account, attestation: input.attestation },
      context: commandContext(input),
      show: ({ attestation }: { attestation: Hex }) =>
        withRound(view, {
          effects: { attestation, ...(account && { account }) },
          rows: [['attestation', attestation]],
        }),
    }
    return account ? planAction(deps, input, renewAttestation, spec) : planAction(deps, input, registerAsPerson, spec)
  },
})

export const strike = roundCommand(strikeDonor, {
  description:
    'Remove an account whose attestation was revoked. Unless it registers again, its donations can be refunded after half the time of the review. Anyone can do this.',
  example: `${EXAMPLE_ROUND} ${EXAMPLE_ACCOUNT}`,
  args: ['account'],
  inputs: { account: required('account', 'Address of the account', parseAddress) },
  show: ({ input: { account } }) => ({ effects: { account } }),
})
