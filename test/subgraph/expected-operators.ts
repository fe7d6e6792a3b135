import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { operatorBondsAbi } from '@nexus/chain/abi/OperatorBonds'
import type { Manifest } from '@nexus/chain/manifest'
import type { Hex, PublicClient } from 'viem'
import { chainReader, low, orNull, text, unique } from './rows.ts'

const STATES = ['', 'POSTED', 'SLASHED', 'RETURNED']

interface Configuration {
  id: string
  operators: { id: string }[]
  activeFrom: string
  activeUntil: string | null
}
interface Aep {
  id: string
  signers: { id: string }[]
  dispute: unknown
  configuration: { id: string }
  feed: { id: string }
  sequence: string
}

/** Whose turn it was to send a report: the turn moves on by one with each sequence, from another start for each feed. */
function leaderOf({ configuration, feed, sequence }: Aep, configurations: readonly Configuration[]) {
  const { operators = [] } = configurations.find(({ id }) => id === configuration.id) ?? {}
  return operators[Number((BigInt(feed.id) + BigInt(sequence)) % BigInt(operators.length))]?.id
}

/** When an operator was in office, from the registry's configurations in their order. */
function timeOf(id: string, configurations: readonly Configuration[]) {
  const stretches: { from: number; until: number }[] = []
  for (const { operators, activeFrom, activeUntil } of configurations) {
    const [from, until] = [Number(activeFrom), activeUntil === null ? Number.POSITIVE_INFINITY : Number(activeUntil)]
    if (from === until || !operators.some(operator => operator.id === id)) continue
    const last = stretches.at(-1)
    if (last?.until === from) last.until = until
    else stretches.push({ from, until })
  }
  const last = stretches.at(-1)
  return {
    firstInOfficeFrom: stretches[0] ? text(stretches[0].from) : null,
    inOfficeFrom: last ? text(last.from) : null,
    inOfficeUntil: last && Number.isFinite(last.until) ? text(last.until) : null,
    servedSeconds: text(stretches.slice(0, -1).reduce((sum, { from, until }) => sum + until - from, 0)),
  }
}

/** Operators and their bonds, by the views of the registry and of the contract for bonds. */
export async function expectedOperators(
  client: PublicClient,
  { operatorBonds: address, registry }: Manifest,
  configurations: readonly Configuration[],
  aeps: readonly Aep[],
) {
  if (!address) throw new Error('the manifest has no bonds of operators')
  const { logs, timeOf: timeOfLog } = chainReader(client)
  const abi = operatorBondsAbi
  const bonds = { address, abi } as const
  const [posted, slashed, declared, proved, divided, bonded] = await Promise.all([
    logs(address, abi, 'BondPosted'),
    logs(address, abi, 'BondSlashed'),
    logs(address, abi, 'DeclaredCulpable'),
    logs(address, abi, 'OffenceProved'),
    logs(address, abi, 'PotDivided'),
    logs(address, abi, 'CommitteeBonded'),
  ])
  const voided = await logs(registry, evidenceRegistryAbi, 'AepVoided') // not those voided with their committee
  const isKnown = (account: string) =>
    configurations.some(({ operators }) => operators.some(({ id }) => id === low(account)))

  const operators = unique(configurations.flatMap(configuration => configuration.operators.map(({ id }) => id))).map(
    id => {
      const signed = aeps.filter(({ signers }) => signers.some(signer => signer.id === id))
      const own = configurations.filter(({ operators }) => operators.some(operator => operator.id === id))
      const inOffice = aeps.filter(({ configuration }) => own.some(one => one.id === configuration.id))
      return {
        ...{ id, signatureCount: signed.length, missedCount: inOffice.length - signed.length },
        takenOverCount: inOffice.filter(aep => !signed.includes(aep) && leaderOf(aep, configurations) === id).length,
        disputedCount: signed.filter(({ dispute }) => dispute !== null).length,
        voidedCount: signed.filter(aep => voided.some(({ args }) => args.aepId === aep.id)).length,
        slashedBondCount: slashed.filter(({ args }) => low(args.operator) === id).length,
        ...timeOf(id, configurations),
      }
    },
  )

  const bondRows = await Promise.all(
    unique(posted.map(({ args }) => `${args.committeeId} ${args.operator}`)).map(async key => {
      const [committeeId, account] = key.split(' ') as [Hex, Hex]
      const bond = await client.readContract({ ...bonds, functionName: 'bondOf', args: [committeeId, account] })
      return {
        ...{ committee: { id: committeeId }, account: low(account), payer: low(bond.payer) },
        operator: isKnown(account) ? { id: low(account) } : null,
        ...{ state: STATES[bond.state], freeAt: orNull(bond.freeAt) },
      }
    }),
  )

  const committees = await Promise.all(
    unique(posted.map(({ args }) => args.committeeId)).map(async id => {
      const { configVersion, missing, faulty } = await client.readContract({
        ...{ ...bonds, functionName: 'committee', args: [id] },
      })
      return { id, configuration: configVersion === 0 ? null : { id: text(configVersion), closed: missing > faulty } }
    }),
  )
  if (bonded.length !== committees.filter(({ configuration }) => configuration).length)
    throw new Error('a committee was announced without bonds')

  const offences = await Promise.all(
    unique([...slashed.map(({ args }) => args.offence), ...declared.map(({ args }) => args.aepId)]).map(async id => {
      const offence = await client.readContract({ ...bonds, functionName: 'offenceOf', args: [id] })
      return {
        ...{ id, anchored: offence.isAnchored, culpable: offence.isCulpable },
        reasonHash: declared.findLast(({ args }) => args.aepId === id)?.args.reasonHash ?? null,
        pot: offence.potId === 0n ? null : { id: text(offence.potId) },
      }
    }),
  )

  const slashes = await Promise.all(
    slashed.map(async log => ({
      bond: { account: low(log.args.operator) },
      offence: { id: log.args.offence },
      accuser: low((await client.getTransaction({ hash: log.transactionHash })).from),
      ...{ slashedAt: await timeOfLog(log), tx: log.transactionHash },
    })),
  )

  const pots = await Promise.all(
    unique(proved.map(({ args }) => args.potId)).map(async potId => {
      const pot = await client.readContract({ ...bonds, functionName: 'potOf', args: [potId] })
      const division = divided.find(({ args }) => args.potId === potId)
      if (pot.isDivided !== (division !== undefined)) throw new Error('a pot is divided without an event')
      return {
        ...{ id: text(potId), configuration: { id: text(potId >> 32n) } },
        ...{ assets: text(pot.assets), closesAt: text(pot.closesAt) },
        ...{ coverLossAssets: text(pot.coverLosses), poolLossAssets: text(pot.poolLosses) },
        commonsAssets: division ? text(pot.assets) : null, // nobody reports a loss in the story
        dividedAt: division ? await timeOfLog(division) : null,
      }
    }),
  )
  return {
    ...{ operators, operatorBonds: bondRows, bondedCommittees: committees, operatorOffences: offences },
    ...{ bondSlashes: slashes, bondPots: pots },
  }
}
