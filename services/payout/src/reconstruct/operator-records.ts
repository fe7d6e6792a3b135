import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { operatorBondsAbi } from '@nexus/chain/abi/OperatorBonds'
import { firstToLead, unpackHeader } from '@nexus/kit/report'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'

/** An operator's record in the chain's events. It is no score. */
export interface OperatorRecord {
  operator: Address
  isInForce: boolean
  /** Unix seconds, when its first committee started. */
  since: number
  /** Seconds in office, over all committees. */
  servedSeconds: number
  /** Reports that were anchored with its signature. */
  signed: number
  /** Anchored without it while it was in office. */
  missed: number
  /** Of those missed: it was this operator's turn to send the report, and another one took over. */
  takenOver: number
  /** Of those signed. */
  disputed: number
  voided: number
  slashedBonds: number
}

interface Term {
  configVersion: number
  operators: readonly Address[]
  activeFrom: number
  activeUntil: number
}

/** @returns every operator that ever was in office, in order of its first committee */
export async function operatorRecords({ client, manifest }: SmallChainReader): Promise<OperatorRecord[]> {
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi, strict: true, fromBlock } as const
  const [announced, anchored, disputed, voided, slashed, block] = await Promise.all([
    readEvents(client, { ...registry, eventName: 'ConfigurationAnnounced' }),
    readEvents(client, { ...registry, eventName: 'AepAnchored' }),
    readEvents(client, { ...registry, eventName: 'AepDisputed' }),
    readEvents(client, { ...registry, eventName: 'AepVoided' }),
    manifest.operatorBonds
      ? readEvents(client, {
          ...{ address: manifest.operatorBonds, abi: operatorBondsAbi, eventName: 'BondSlashed', fromBlock },
          strict: true,
        } as const)
      : [],
    client.getBlock(),
  ])
  const now = Number(block.timestamp)
  const terms = await Promise.all(
    announced.map(async ({ args: { configVersion, operators } }): Promise<Term> => {
      const [, , activeFrom, activeUntil] = await client.readContract({
        ...{ address: manifest.registry, abi: evidenceRegistryAbi, functionName: 'configuration' },
        args: [configVersion],
      } as const)
      return { configVersion, operators, activeFrom, activeUntil }
    }),
  )
  const of = (events: readonly { args: { aepId: Hex } }[]) => new Set(events.map(({ args }) => args.aepId))
  const [contested, void_] = [of(disputed), of(voided)]
  const records = new Map<Address, OperatorRecord>()
  const started = terms.filter(({ activeFrom, activeUntil }) => activeFrom <= now && activeFrom < activeUntil)
  for (const { operators, activeFrom, activeUntil } of started)
    for (const operator of operators) {
      const none = { signed: 0, missed: 0, takenOver: 0, disputed: 0, voided: 0, slashedBonds: 0 }
      const record = records.get(operator) ?? {
        operator,
        isInForce: false,
        since: activeFrom,
        servedSeconds: 0,
        ...none,
      }
      record.isInForce ||= now < activeUntil
      record.servedSeconds += Math.min(now, activeUntil) - activeFrom
      records.set(operator, record)
    }
  for (const { args } of anchored) {
    const { configVersion, signers, sequence } = unpackHeader(args.header)
    const operators = terms.find(term => term.configVersion === configVersion)?.operators ?? []
    for (const [index, operator] of operators.entries()) {
      const record = records.get(operator)
      if (!record) continue
      if (((signers >>> index) & 1) === 0) {
        record.missed++
        if (index === firstToLead(operators.length, args.feedId, sequence)) record.takenOver++
        continue
      }
      record.signed++
      if (contested.has(args.aepId)) record.disputed++
      if (void_.has(args.aepId)) record.voided++
    }
  }
  for (const { args } of slashed) {
    const record = records.get(args.operator)
    if (record) record.slashedBonds++
  }
  return [...records.values()]
}
