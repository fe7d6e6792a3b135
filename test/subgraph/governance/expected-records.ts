import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import type { Manifest } from '@nexus/chain/manifest'
import type { Hex } from '@nexus/kit/canonical'
import { type PublicClient, zeroAddress, zeroHash } from 'viem'
import { chainReader, low, orNull, type Row, text, unique } from '../rows.ts'

const COMPONENT_KINDS = ['PACK', 'NODE', 'MODEL', 'AGENT', 'DATA_SOURCE', 'TEMPLATE']
const COMPONENT_STATUSES = ['', 'PROPOSED', 'CERTIFIED', '', 'DELISTED', '', 'WITHDRAWN']
/** PostgreSQL stores no NUL; what is not UTF-8, graph-node reads as viem does. */
const stored = (value: string) => value.replaceAll('\u0000', '')
const versionOf = (value: number) =>
  [value / 2 ** 32, value / 2 ** 16, value].map(part => Math.floor(part) % 65_536).join('.')

/** Proposals, components and charters, by their registries' views. */
export async function expectedRecords(client: PublicClient, manifest: Manifest): Promise<Record<string, Row[]>> {
  const { registries } = manifest
  if (!registries) return {}
  const { logs, timeOf } = chainReader(client)
  const registry = { address: registries.component, abi: componentRegistryAbi } as const
  const [proposed, certified, opened, answered, closed, suspended, delisted] = await Promise.all([
    logs(registry.address, registry.abi, 'ComponentProposed'),
    logs(registry.address, registry.abi, 'ComponentCertified'),
    logs(registry.address, registry.abi, 'CaseOpened'),
    logs(registry.address, registry.abi, 'CaseAnswered'),
    logs(registry.address, registry.abi, 'CaseClosed'),
    logs(registry.address, registry.abi, 'ComponentSuspended'),
    logs(registry.address, registry.abi, 'ComponentDelisted'),
  ])
  const caseAt = (id: Hex, blockNumber?: bigint) =>
    client.readContract({ ...registry, functionName: 'caseOf', args: [id], ...(blockNumber ? { blockNumber } : {}) })
  const of = (id: Hex) => (log: { args: { componentId: Hex } }) => log.args.componentId === id
  const components = await Promise.all(
    proposed.map(async ({ args: { componentId: id, release }, blockNumber, transactionHash }) => {
      const c = await client.readContract({ ...registry, functionName: 'componentOf', args: [id] })
      const isCertified = certified.some(of(id))
      const { openedAt, suspendedUntil } = await caseAt(id)
      return {
        ...{ id, lineage: { id: c.lineageId }, version: versionOf(c.version), contentHash: c.contentHash },
        ...{ sbomHash: c.sbomHash, uri: stored(release.uri), status: COMPONENT_STATUSES[c.status] },
        maintainer: c.maintainer === zeroAddress ? null : low(c.maintainer),
        conformanceLevel: isCertified ? c.conformanceLevel : null,
        eql: isCertified ? c.eql : null,
        certifier: isCertified ? low(c.certifier) : null,
        certifiedAt: orNull(c.certifiedAt),
        expiresAt: orNull(c.expiresAt),
        suspendedUntil: orNull(suspendedUntil),
        lastCase: openedAt === 0 ? null : { openedAt: text(openedAt) },
        feeds: (
          await client.getContractEvents({
            ...registry,
            eventName: 'FeedLinked',
            args: { componentId: id },
            fromBlock: 0n,
          })
        ).map(({ args }) => ({ id: args.feedId })),
        ...{ proposedAt: await timeOf({ blockNumber }), proposedTx: transactionHash },
      }
    }),
  )
  const lineages = await Promise.all(
    unique(proposed.map(({ args }) => args.lineageId)).map(async id => {
      const [first] = proposed.filter(({ args }) => args.lineageId === id)
      const latest = await client.readContract({ ...registry, functionName: 'latestVersionOf', args: [id] })
      const component = await client.readContract({ ...registry, functionName: 'componentIdOf', args: [id, latest] })
      return {
        ...{ id, kind: COMPONENT_KINDS[first?.args.kind ?? 0], publisher: low(first?.args.publisher ?? '') },
        ...{ name: stored(first?.args.release.name ?? ''), latest: { id: component, version: versionOf(latest) } },
      }
    }),
  )
  const certifications = await Promise.all(
    certified.map(async ({ args: { componentId: id, reasonHash }, blockNumber, transactionHash }) => {
      const c = await client.readContract({ ...registry, functionName: 'componentOf', args: [id], blockNumber })
      return {
        ...{ component: { id }, certifier: low(c.certifier), conformanceLevel: c.conformanceLevel, eql: c.eql },
        ...{ expiresAt: text(c.expiresAt), certifiedAt: text(c.certifiedAt), reasonHash, tx: transactionHash },
      }
    }),
  )
  const componentCases = await Promise.all(
    opened.map(async log => {
      const id = log.args.componentId
      const { openedAt } = await caseAt(id, log.blockNumber)
      // a component may have one case after another
      const next = opened.find(one => of(id)(one) && one.blockNumber > log.blockNumber)
      const during = (one: { args: { componentId: Hex }; blockNumber: bigint }) =>
        of(id)(one) && one.blockNumber >= log.blockNumber && (!next || one.blockNumber < next.blockNumber)
      const [answer, close, delisting] = [answered.find(during), closed.find(during), delisted.find(during)]
      return {
        ...{ component: { id }, openedBy: low(log.args.by), reasonHash: log.args.reasonHash, openedAt: text(openedAt) },
        answerBy: text(openedAt + 14 * 86_400),
        answeredBy: answer ? low(answer.args.by) : null,
        answerHash: answer?.args.answerHash ?? null,
        answeredAt: answer ? await timeOf(answer) : null,
        closedBy: close ? low(close.args.by) : null,
        closedReasonHash: close?.args.reasonHash ?? null,
        closedAt: close ? await timeOf(close) : null,
        delisted: delisting !== undefined,
      }
    }),
  )
  const suspensions = await Promise.all(
    suspended.map(async log => {
      const id = log.args.componentId
      const { openedAt, suspendedUntil, state } = await caseAt(id, log.blockNumber)
      return {
        ...{
          componentCase: { component: { id }, openedAt: text(openedAt) },
          by: low(log.args.by),
          urgent: state === 2,
        },
        ...{ until: text(suspendedUntil), reasonHash: log.args.reasonHash, tx: log.transactionHash },
        suspendedAt: await timeOf(log),
      }
    }),
  )
  const store = { address: manifest.termsStore, abi: termsStoreAbi } as const
  const templates = await Promise.all(
    unique(
      (await logs(store.address, store.abi, 'TemplateWithdrawn')).map(
        ({ args }) => `${args.formulaId}${args.feedId.slice(2)}`,
      ),
    ).map(async id => {
      const [formulaId, feedId] = [id.slice(0, 66) as Hex, `0x${id.slice(66)}` as Hex]
      return {
        ...{ id, formula: { id: formulaId }, feed: feedId === zeroHash ? null : { id: feedId } },
        withdrawn: await client.readContract({
          ...store,
          functionName: 'isTemplateWithdrawn',
          args: [formulaId, feedId],
        }),
      }
    }),
  )
  const termsWithdrawals = await Promise.all(
    unique((await logs(store.address, store.abi, 'TermsWithdrawn')).map(({ args }) => args.termsHash)).map(
      async id => ({
        ...{ id, terms: { id } },
        withdrawn: await client.readContract({ ...store, functionName: 'isWithdrawn', args: [id] }),
      }),
    ),
  )

  return { components, lineages, certifications, componentCases, suspensions, templates, termsWithdrawals }
}
