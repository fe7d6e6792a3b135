import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import type { Manifest } from '@nexus/chain/manifest'
import { anchorStateOf } from '@nexus/chain/states'
import { fromHex, type Hex } from '@nexus/kit/canonical'
import { decodeFormula } from '@nexus/kit/formula'
import { unpackHeader } from '@nexus/kit/report'
import { type Abi, decodeFunctionData, type PublicClient, recoverAddress } from 'viem'
import { expectedDistributions } from './expected-distributions.ts'
import { expectedOperators } from './expected-operators.ts'
import { low, type Row, text, unique } from './rows.ts'

/** Bits of an anchor's flags. */
const FLAG = { provisional: 1, revision: 2, disputed: 4, upheld: 8, void: 16 }
const FOR_EVER = 2 ** 40 - 1

/**
 * The expected content of the subgraph, by kind of entity: logs only tell what there is, everything about it is read from the
 * contracts' views and from what was signed.
 */
export async function expectedEntities(client: PublicClient, manifest: Manifest): Promise<Record<string, Row[]>> {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi }
  const store = { address: manifest.termsStore, abi: termsStoreAbi }
  const from = { fromBlock: 0n } as const
  const [anchored, disputed, ruledUp, ruledDown, announced] = await Promise.all([
    client.getContractEvents({ ...registry, ...from, eventName: 'AepAnchored', strict: true }),
    client.getContractEvents({ ...registry, ...from, eventName: 'AepDisputed', strict: true }),
    client.getContractEvents({ ...registry, ...from, eventName: 'AepUpheld', strict: true }),
    client.getContractEvents({ ...registry, ...from, eventName: 'AepVoided', strict: true }),
    client.getContractEvents({ ...registry, ...from, eventName: 'ConfigurationAnnounced', strict: true }),
  ])
  const [feeds, formulas, terms] = await Promise.all([
    client.getContractEvents({ ...store, ...from, eventName: 'FeedPublished', strict: true }),
    client.getContractEvents({ ...store, ...from, eventName: 'FormulaPublished', strict: true }),
    client.getContractEvents({ ...store, ...from, eventName: 'TermsPublished', strict: true }),
  ])
  const lists = await expectedDistributions(client, manifest)
  const timeOf = async ({ blockNumber }: { blockNumber: bigint }) =>
    text((await client.getBlock({ blockNumber })).timestamp)

  /** The signatures in a report's transaction; who signed it, by recovering its signatures. */
  async function attestation(log: (typeof anchored)[number]) {
    const { input } = await client.getTransaction({ hash: log.transactionHash })
    const { args } = decodeFunctionData({ abi: evidenceRegistryAbi, data: input })
    const [feedId, aepId, receiptsRoot, header, signatures] = args as [Hex, Hex, Hex, Hex, Hex]
    const hash = await client.readContract({
      ...registry,
      functionName: 'reportDigest',
      args: [feedId, aepId, receiptsRoot, header],
    })
    const { signers: bits } = unpackHeader(header)
    const all = fromHex(signatures).subarray(0, 64 * bits.toString(2).replaceAll('0', '').length)
    const signers: { id: string }[] = []
    for (let at = 0; at < all.length; at += 64) {
      const r = `0x${Buffer.from(all.subarray(at, at + 32)).toString('hex')}` as Hex
      const vs = Buffer.from(all.subarray(at + 32, at + 64))
      const yParity = (vs[0] ?? 0) >> 7
      vs[0] = (vs[0] ?? 0) & 0x7f
      signers.push({ id: low(await recoverAddress({ hash, signature: { r, s: `0x${vs.toString('hex')}`, yParity } })) })
    }
    return { receiptsRoot, signers }
  }

  const aeps = await Promise.all(
    anchored.map(async log => {
      const { aepId } = log.args
      const [feedId, anchor, state] = await client.readContract({
        ...registry,
        functionName: 'evidenceOf',
        args: [aepId],
      })
      const has = (flag: number) => (anchor.flags & flag) !== 0
      const open = has(FLAG.disputed) ? 'DISPUTED' : 'ANCHORED'
      return {
        id: aepId,
        feed: { id: feedId },
        value: text(anchor.value),
        from: text(anchor.from),
        to: text(anchor.to),
        sequence: text(anchor.sequence),
        eql: anchor.eql,
        provisional: has(FLAG.provisional),
        revision: has(FLAG.revision),
        state: anchorStateOf(state) === 'void' ? 'VOID' : has(FLAG.upheld) ? 'UPHELD' : open,
        finalAt: text(anchor.finalAt),
        ...(await attestation(log)),
        configuration: { id: text(unpackHeader(log.args.header).configVersion) },
        dispute: has(FLAG.disputed) ? { id: aepId } : null,
        anchoredAt: await timeOf(log),
        anchorBlock: text(log.blockNumber),
        anchorTx: log.transactionHash,
      }
    }),
  )

  // those who paid a bond were no operators
  const disputeDays = (disputer: string) => (disputer === manifest.disputeBond ? 4n : 14n)
  const disputes = await Promise.all(
    disputed.map(async log => {
      const ruling = [...ruledUp, ...ruledDown].find(({ args }) => args.aepId === log.args.aepId)
      const flags = (await client.readContract({ ...registry, functionName: 'anchorOf', args: [log.args.aepId] }))[0]
        .flags
      return {
        id: log.args.aepId,
        disputer: low(log.args.disputer),
        reasonHash: log.args.reasonHash,
        openedAt: await timeOf(log),
        upheldAt: text(BigInt(await timeOf(log)) + disputeDays(log.args.disputer) * 86_400n),
        upheld: ruling ? (flags & FLAG.upheld) !== 0 : null,
        rulingHash: ruling?.args.reasonHash ?? null,
        ruledAt: ruling ? await timeOf(ruling) : null,
      }
    }),
  )

  const configurations = await Promise.all(
    announced.map(async ({ args: { configVersion, keys, pqKeyHashes } }) => {
      const [operators, quorum, activeFrom, activeUntil] = await client.readContract({
        ...registry,
        functionName: 'configuration',
        args: [configVersion],
      })
      return {
        id: text(configVersion),
        operators: operators.map(id => ({ id: low(id) })),
        quorum,
        keys: low(keys),
        pqKeyHashes,
        activeFrom: text(activeFrom),
        activeUntil: activeUntil === FOR_EVER ? null : text(activeUntil),
      }
    }),
  )

  const termsRows = await Promise.all(
    terms.map(async ({ args: { termsHash } }) => {
      const [t, termsIndex] = await client.readContract({ ...store, functionName: 'termsOf', args: [termsHash] })
      return {
        id: termsHash,
        termsIndex,
        version: t.version,
        feed: { id: t.feedId },
        formula: { id: t.formulaId },
        asset: { id: low(t.asset) },
        coverAssets: text(t.coverAssets),
        from: text(t.from),
        to: text(t.to),
        minEql: t.minEql,
        evidence: ['FINAL', 'PROVISIONAL'][t.evidence],
        readings: ['WHOLE', 'ANY'][t.readings],
        waitingSeconds: text(t.waitingSeconds),
        reportingDeadline: text(t.reportingDeadline),
      }
    }),
  )

  const formulaRows = await Promise.all(
    formulas.map(async ({ args: { formulaId } }) => {
      const [header, words] = await client.readContract({ ...store, functionName: 'formulaOf', args: [formulaId] })
      const { rounding, xDecimals, knots } = decodeFormula({ header, words })
      return {
        id: formulaId,
        version: 1,
        rounding: rounding.toUpperCase(),
        xDecimals,
        words: words.map(text),
        knots: knots.map(({ x, below, at, above }, index) => ({
          index,
          x: text(x),
          belowWad: text(below),
          atWad: text(at),
          aboveWad: text(above),
        })),
      }
    }),
  )

  const latestSequence = async (feedId: Hex) => {
    const [anchor] = await client.readContract({ ...registry, functionName: 'latestOf', args: [feedId] })
    return { sequence: text(anchor.sequence), value: text(anchor.value) }
  }
  const indexed = new Map<string, number>()
  for (let i = 1; ; i++) {
    const feedId = await client.readContract({ ...registry, functionName: 'feedAt', args: [i] })
    if (BigInt(feedId) === 0n) break
    indexed.set(feedId, i)
  }
  const feedRows = await Promise.all(
    unique([...feeds.map(({ args }) => args.feedId), ...indexed.keys(), ...termsRows.map(({ feed }) => feed.id)]).map(
      async id => {
        const published = feeds.find(({ args }) => args.feedId === id)
        const specification = published && Buffer.from(fromHex(published.args.specification)).toString('utf8')
        const json = specification?.startsWith('{"') ? (JSON.parse(specification) as Row) : undefined
        return {
          id,
          feedIndex: indexed.get(id) ?? null,
          specification: specification?.replaceAll('\u0000', '') ?? null, // which PostgreSQL does not store
          model: json?.['model'] ?? null,
          modelVersion: json?.['modelVersion'] ?? null,
          datasetVersion: json?.['datasetVersion'] ?? null,
          decimals: json?.['decimals'] ?? null,
          latest: indexed.has(id) ? await latestSequence(id as Hex) : null,
          mostEql: await client.readContract({ ...registry, functionName: 'capOf', args: [id as Hex] }),
          aepCount: anchored.filter(({ args }) => args.feedId === id).length,
        }
      },
    ),
  )

  const countOf = async (address: Hex | undefined, abi: Abi, eventName: string) =>
    address ? (await client.getContractEvents({ address, abi, eventName, ...from })).length : 0

  // Terms can name any token. One is asked only if the manifest lists it, and once a pool holds it.
  const hasPool = (await countOf(manifest.contracts?.['CoverPools'], coverPoolsAbi, 'PoolOpened')) > 0
  const assetRows = await Promise.all(
    unique(termsRows.map(({ asset }) => asset.id)).map(async id => {
      const isAsked = hasPool && Object.values(manifest.assets).map(low).includes(id)
      const read = (functionName: 'symbol' | 'decimals') =>
        isAsked ? client.readContract({ address: id as Hex, abi: testStablecoinAbi, functionName }) : null
      return { id, symbol: await read('symbol'), decimals: await read('decimals') }
    }),
  )

  const bonds = await expectedOperators(client, manifest, configurations, aeps)

  const paused = await client.getContractEvents({ ...registry, ...from, eventName: 'Paused', strict: true })
  const extended = await client.getContractEvents({ ...registry, ...from, eventName: 'PauseExtended', strict: true })
  const pauseRows: Row[] = []
  for (const log of [...paused, ...extended]) {
    const until = await client.readContract({ ...registry, functionName: 'pausedUntil', blockNumber: log.blockNumber })
    pauseRows.push({
      ...{ target: low(registry.address), by: low(log.args.by), until: text(until), pausedAt: await timeOf(log) },
      cause: log.eventName === 'PauseExtended' ? log.args.cause : null,
    })
  }
  const { governance, rails, registries } = manifest

  const protocolRow = {
    id: 'nexus',
    feedCount: feedRows.length,
    aepCount: aeps.length,
    disputedAepCount: aeps.filter(({ state }) => state === 'DISPUTED').length,
    voidAepCount: aeps.filter(({ state }) => state === 'VOID').length,
    operatorCount: bonds.operators.length,
    decisionCount: await countOf(governance?.nvm, nexusValidationModuleAbi, 'DecisionOpened'),
    railCount: await countOf(rails?.factory, railFactoryAbi, 'RailOpened'),
    componentCount: await countOf(registries?.component, componentRegistryAbi, 'ComponentProposed'),
    registryPausedUntil: text(await client.readContract({ ...registry, functionName: 'pausedUntil' })),
  }
  return {
    protocols: [protocolRow],
    assets: assetRows,
    feeds: feedRows,
    aeps,
    disputes,
    operatorConfigurations: configurations,
    ...bonds,
    formulas: formulaRows,
    terms_collection: termsRows,
    distributions: lists,
    pauses: pauseRows,
  }
}
