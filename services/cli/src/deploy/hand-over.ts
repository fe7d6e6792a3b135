import { HOW_TO_CONFIRM, HOW_TO_REVOKE } from '@nexus/deploy/doctor/remedy'
import { ADMIN, planHandOver } from '@nexus/deploy/network/hand-over'
import { ARBITRATION, fieldName, issuerWarning } from '@nexus/governance/credentials'
import { accreditedText, toAccreditedJson } from '@nexus/governance/grievance/accredited'
import { type Role, roles } from '@nexus/governance/powers/roles'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import { findingsText } from '../shared/findings.ts'
import { openNetwork, withChainErrors } from '../shared/network.ts'
import { emit, type Row, rows } from '../shared/output.ts'
import { signerOf } from '../shared/signer.ts'
import { confirmAndExecute, type WriteOptions } from '../shared/transact.ts'
import { readSeatsFile, type SeatsFile } from './seats-file.ts'
import { AwaitsOthers, connectOwners } from './take-over.ts'

const everyRole: readonly Role[] = roles

/** Gives every power to the six institutions, and checks on chain that nobody else has one. */
export async function handOver(file: string, options: WriteOptions & { manifest: string }): Promise<void> {
  const { document, text } = await handOverSeats(await readSeatsFile(file), options)
  emit(options.json === true, document, () => text)
}

/** @returns what is printed: for machines, and for people */
export async function handOverSeats(seats: SeatsFile, options: WriteOptions & { manifest: string }) {
  const network = await openNetwork(options)
  const account = await signerOf(options)
  const { safe: existing } = seats
  if (options.unsigned && !existing) throw inputError('usage', '--unsigned needs "safe" in the file of the seats')
  const founding =
    existing && (await withChainErrors(() => connectOwners(network, account, existing, options.unsigned)))
  const planned = await planHandOver(network, account, seats, founding)
  const count = seats.seats.length === 7 ? 'seven' : 'six'
  const { bond, holders, safe, issuers, arbiters, left, missing, disputes, notes } = planned
  const others = [...issuers.staying, ...issuers.starting].filter(
    ({ issuer, field }) => field === ARBITRATION && issuer !== safe,
  )
  const toConfirm =
    arbiters.length === 0
      ? []
      : [
          rows(
            'arbiters, for the seats to confirm',
            arbiters.map((one): Row => ['', accreditedText(one, safe)]),
          ),
          `${HOW_TO_CONFIRM}.\n${HOW_TO_REVOKE}.`,
        ]
  const warning = `Warning: mend this first. After the hand-over, each step takes a vote of the seats.\n${findingsText(missing)}`
  const replacement = `Warning: a new price of a dispute needs a new contract. Settle the disputes at ${disputes?.address} first. Afterwards, give operators and keepers the new manifest's disputeBond.`
  const text = [
    rows(`the ${count} seats`, seatRows(seats)),
    rows('powers', [
      ...powerRows(holders, safe, count),
      ...issuers.ending.map(({ issuer, field }): Row => ['issuer ends', `${issuer}, of ${fieldName(field)}`]),
      ...issuers.staying.map(({ issuer, field }): Row => ['issuer stays', `${issuer}, of ${fieldName(field)}`]),
      ...issuers.starting.map(({ issuer, field }): Row => ['issuer starts', `${issuer}, of ${fieldName(field)}`]),
    ]),
    ...toConfirm,
    rows(
      `what ${founding?.founder.address ?? account.address} keeps`,
      left.length > 0 ? left.map((one): Row => ['', one]) : [['', 'nothing']],
    ),
    ...others.map(({ issuer }) => `Warning: ${issuerWarning(issuer)}.`),
    ...(issuers.ending.some(({ field }) => field === ARBITRATION)
      ? [`To keep an issuer of arbiters, name it under "arbiterIssuers" in the file of the seats.`]
      : []),
    ...(missing.length > 0 ? [warning] : []),
    ...(disputes?.isKept === false ? [replacement] : []),
    ...notes.map(note => `Warning: ${note}.`),
    `This cannot be undone: from then on, only the ${count} seats can change anything.`,
  ].join('\n')
  const effects = { ...seats, bond, left, missing, notes, issuers, arbiters: arbiters.map(toAccreditedJson) }
  return confirmAndExecute(options, { effects, text, execute })

  async function execute() {
    const handed = await planned
      .execute(options.manifest, line => process.stderr.write(`${line}\n`))
      .catch(error => {
        if (error instanceof AwaitsOthers) return error.message
        throw error
      })
    if (typeof handed === 'string')
      return { json: { safe, waitsFor: handed }, text: `The hand-over is not complete. ${handed}` }
    const { nvm } = handed.established
    const restrictedFunctions = handed.powers.functions.length
    return {
      json: { safe: handed.established.safe, nvm, restrictedFunctions, conditions: handed.conditions.length },
      text: `${restrictedFunctions} restricted functions are with the Safe ${handed.established.safe} and the contracts of the suite, and with nobody else; ${options.manifest} names them`,
    }
  }
}

const seatRows = ({ names, seats, termEndsAt }: SeatsFile): Row[] =>
  names.map((name, seat) => {
    const { owner, p256, slhDsa } = seats[seat] ?? {}
    const key = owner ?? (p256 ? `the P-256 key ${p256.slice(0, 18)}…` : `the SLH-DSA key ${slhDsa?.slice(0, 18)}…`)
    return [`${seat}`, `${name}: ${key}, until ${formatUtcSeconds(termEndsAt[seat] ?? 0).slice(0, 10)}`]
  })

/** Who has the powers now, and what each heir gets. */
function powerRows(holders: ReadonlyMap<bigint, readonly Address[]>, safe: Address, count: string): Row[] {
  const moving = everyRole.filter(({ heldBy }) => !heldBy)
  const ids = [ADMIN, ...moving.filter(({ alsoHeldBy, handedTo }) => !alsoHeldBy && !handedTo).map(({ id }) => id)]
  const byHeir = Map.groupBy(moving, ({ handedTo }) => handedTo ?? 'the Safe')
  return [
    ['now with', [...new Set(ids.flatMap(id => holders.get(id) ?? []))].join(', ')],
    ['the Safe', `${safe}, of the ${count} seats`],
    ...[...byHeir].map(
      ([heir, all]): Row => [
        `for ${heir}`,
        [...(heir === 'the Safe' ? ['ADMIN'] : []), ...all.map(({ name }) => name)].join(', '),
      ],
    ),
  ]
}
