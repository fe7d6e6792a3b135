import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { tryAgainError } from '@nexus/kit/errors'
import { isDevelopmentChain, standsStill } from '@nexus/runtime/chain/chain'
import { watchChain } from '@nexus/runtime/chain/problems'
import { createProbes, createServer, listen } from '@nexus/runtime/http/server'
import { type Agenda, serveAgenda } from '@nexus/runtime/service/agenda'
import { MEASURING_PATH, type MeasuringReport } from '@nexus/runtime/unpaid/measuring'
import { attest } from './attest.ts'
import { receivePack } from './intake.ts'
import { hasPlace } from './membership.ts'
import type { Parts } from './parts.ts'
import { addListRoute, addProgressRoute, addRateRoute, addWitnessRoute } from './publish/list-route.ts'
import { addProofRoute } from './publish/proof-route.ts'
import { isInDoubt } from './recovery.ts'
import { addScopeRoutes } from './scope.ts'
import { addRoutes } from './server.ts'
import { addTurnRoute } from './turns.ts'

/** An outgoing operator has work for as long as a mirror needs it. */
const hasWork = ({ config, identity, registry, witnessing }: Parts): boolean =>
  hasPlace(identity.operator, registry.configuration(), config.joinsAfter) || witnessing.isNeeded()

/** The answer at `/ready`. */
function readiness(parts: Parts) {
  const { config, identity, chain, registry, state, looks, unpaid, witnessing, s3 } = parts
  const inCommittee = registry.configuration()?.operators.includes(identity.operator) ?? false
  const isSynced = looks.isCurrent()
  return {
    ready: isSynced && hasWork(parts) && !standsStill(chain) && (s3?.isUp() ?? true),
    operator: identity.operator,
    inCommittee,
    chain: {
      synced: isSynced,
      block: Number(registry.head()?.number ?? 0n),
      missing: registry.missing(),
      endpoints: chain.endpoints?.status() ?? [],
    },
    ...(s3 && { packStore: { up: s3.isUp() } }),
    ...(config.chain.outboxes && { mirrors: witnessing.statuses() }),
    packsPending: state.received().length,
    ...unpaid.status(),
  }
}

function watchProblems(parts: Parts): () => string[] {
  const { identity, chain, registry, looks, peers, unpaid, s3 } = parts
  const ofChain = watchChain(chain, looks, identity.clock)
  const isOutside = () => looks.isCurrent() && !hasWork(parts)
  return () => [
    ...ofChain(registry.missing()),
    ...unpaid.problems(),
    ...(s3?.isUp() === false ? ['the bucket for packs is not available'] : []),
    ...(isOutside() ? ['the committee does not name this operator'] : []),
    ...[...peers.values()]
      .filter(peer => peer.isDown?.())
      .map(({ operator, url }) => `operator ${operator} does not answer at ${url}`),
  ]
}

/** The observatories say which packs lack signatures, so this is only about the anchors of others. */
async function readAgenda({ loops, agendas, registry, witnessing }: Parts): Promise<Agenda> {
  await loops.chain?.runOnce()
  const seenAt = registry.head()?.timestamp ?? 0
  await loops.dispute?.runOnce()
  await loops.witness?.runOnce()
  if (witnessing.statuses().some(({ owed }) => owed > 0)) await loops.publish?.runOnce()
  return { ...(agendas.disputes?.() ?? { pending: ['it is starting'], deadlines: [] }), seenAt }
}

/** By the chain's clock. Whoever asks for the report cannot make the relayer ask a public chain more often. */
const MAX_LIST_AGE_SECONDS = 600
const SHARED_MS = 5_000

async function readMeasuring({ config, loops, registry, unpaid, measuring }: Parts): Promise<MeasuringReport> {
  // Requests to a development chain cost nothing, and its user looks at the page right after each step.
  const isFree = isDevelopmentChain(config.chain.chainId)
  if (isFree) await loops.chain?.runOnce()
  const head = registry.head()
  if (!head) throw tryAgainError('covers-unknown', 'the sold covers could not be read: the chain has not answered yet')
  const sold = await unpaid.sold(head, head.timestamp - (isFree ? 0 : MAX_LIST_AGE_SECONDS))
  return measuring.report(sold, head.timestamp, unpaid.problems())
}

/** Anybody may ask for the report, and it takes longer with each cover. So callers share it for some seconds. */
function shareMeasuring(parts: Parts): () => Promise<MeasuringReport> {
  let last: { report: Promise<MeasuringReport>; atMs: number } | undefined
  return () => {
    const atMs = performance.now()
    if (!last || atMs - last.atMs >= SHARED_MS) last = { report: readMeasuring(parts), atMs }
    return last.report
  }
}

/** Answers other operators, observatories and whoever reads packs, until the lifecycle ends. @returns the URL */
export async function serve(parts: Parts): Promise<string> {
  const { config, identity, instruments, state, store, registry, intake, domain, ownReceipt } = parts
  const { clock, log, life, operator, privateKey } = identity
  const server = createServer(log, instruments.metrics, {
    tls: config.tls,
    mostBodyBytes: 64_000,
    requestTimeoutMs: 30_000,
    mostConnections: 256,
    readiness: () => readiness(parts),
    problems: watchProblems(parts),
  })
  addRoutes(server, {
    log,
    state,
    mostPackBytes: config.packs.mostBytes,
    receive: zip => receivePack(intake, zip),
    zip: aepId => store.zip(aepId),
    records: parts.heldRecords.bytes,
    anchor: aepId => registry.anchor(aepId),
    contradictions: parts.contradictions,
    ownReceipt(pack) {
      const configuration = registry.configuration()
      return configuration?.operators.includes(operator) ? ownReceipt(pack, configuration) : undefined
    },
    isInDoubt: pack => isInDoubt(parts.database, pack.report),
    awaitVerdict: parts.verdicts.of,
    attest: request =>
      attest({ clock, state, registry, readCap: parts.readCap, domain, operator, privateKey }, request),
    onAttestation(outcome) {
      instruments.attestations.inc({ outcome: outcome.kind === 'signed' ? 'signed' : outcome.code })
      if (outcome.kind === 'signed') return
      const { code, message, details } = outcome
      // A peer that was quicker than we are is no news; one that says something else is.
      const level =
        code === 'unknown-pack' || code === 'not-checked-yet' || code === 'already-anchored' ? 'debug' : 'warn'
      log[level]({ code, error: message, ...details }, 'attestation refused')
    },
  })
  addScopeRoutes(server, parts.scope, operator, () => parts.loops.publish?.wake())
  addTurnRoute(server, clock, operator)
  server.get(MEASURING_PATH, shareMeasuring(parts))
  addProofRoute(server, parts.proofs)
  serveAgenda(server, [config.chain.chainId], () => readAgenda(parts))
  // Where relayers are the public stores, the operator's payment member publishes into `storeDir`.
  function readPublished(name: string): Uint8Array | undefined {
    const file = path.join(config.storeDir, name)
    return existsSync(file) ? readFileSync(file) : undefined
  }
  addListRoute(server, hash => readPublished(`lists/${hash}`))
  addRateRoute(server, readPublished)
  addProgressRoute(server, readPublished)
  addWitnessRoute(server, readPublished)
  const url = await listen(server, config.listen)
  life.add('server', () => server.close())
  if (config.probes) {
    const probes = createProbes(server)
    life.add('probes', () => probes.close())
    log.info({ url: await listen(probes, config.probes) }, 'probes are answered')
  }
  return url
}
