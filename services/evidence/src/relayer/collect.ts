import type { Hex } from '@nexus/kit/canonical'
import type { Report } from '@nexus/kit/report'
import type { Configuration } from '@nexus/runtime/evidence-registry/registry'
import { errorFields } from '@nexus/runtime/service/log'
import { receiptsRoot } from '../aep/receipt.ts'
import type { Collection, GatherDeps } from './gather-types.ts'
import type { Peer, PeerRefusal } from './peers.ts'
import { requireReceipt } from './receipts.ts'
import { isReportSignature, signReport } from './signatures.ts'
import type { PackRecord } from './state.ts'

/** A report that commits to the receipts of a quorum: it needs the signature of each of them. */
interface Draft {
  report: Report
  receipts: readonly Uint8Array[]
  signers: readonly Hex[]
  signed: Map<Hex, Hex>
  /** Its signers had their time: others may be asked too. */
  isLate: boolean
}

/**
 * Who signs a report is fixed by the receipts that it commits to. So that a slow operator holds up nobody, a further report goes to
 * those who have answered everything so far, beside the first one. Whichever is complete first is sent. An operator gets a new report only
 * after it signed the last one, so there are at most as many reports as operators that fail. ROAST does the same for threshold signatures.
 */
export function createCollection(
  deps: GatherDeps,
  pack: PackRecord,
  configuration: Configuration,
  submit: (report: Report, signed: ReadonlyMap<Hex, Hex>) => void,
): Collection {
  const { state, clock, log, domain, peers, operator: own } = deps
  const { aepId } = pack
  const { quorum: need, operators, version } = configuration
  const drafts: Draft[] = []
  /** The last report that an operator was asked to sign, and has not. */
  const owed = new Map<Hex, Draft>()
  /** They have been asked and may still answer. */
  const busy = new Set<Hex>()
  /** They gave a receipt and owe nothing, in the order in which they answered. */
  const ready = new Set<Hex>()
  /** They have refused the pack, which is final. */
  const refusers = new Set<Hex>()
  let isSubmitted = false
  let end = () => {}

  async function ask(operator: Hex): Promise<void> {
    busy.add(operator)
    const draft = owed.get(operator)
    const hasHelped = await helped(operator, () => (draft ? sign(operator, draft) : giveReceipt(operator)))
    busy.delete(operator)
    if (hasHelped) {
      owed.delete(operator)
      refusers.delete(operator)
      ready.add(operator)
    }
    proceed()
  }

  /** Whatever goes wrong with one operator is logged and stays its own problem. */
  async function helped(operator: Hex, work: () => Promise<PeerRefusal | undefined>): Promise<boolean> {
    try {
      const refusal = await work()
      if (!refusal) return true
      log.info({ peer: operator, aepId, code: refusal.code, error: refusal.message }, 'peer refused')
      if (refusal.code === 'refused-pack') refusers.add(operator)
      const peer = peers.get(operator)
      if (refusal.code === 'unknown-pack' && peer) deps.onUnknown(peer, aepId)
    } catch (error) {
      log.info({ peer: operator, aepId, ...errorFields(error) }, 'peer did not help')
    }
    return false
  }

  async function giveReceipt(operator: Hex): Promise<PeerRefusal | undefined> {
    if (state.receiptOf(aepId, version, operator)) return undefined
    if (operator === own) {
      await deps.ownReceipt(pack, configuration)
      return undefined
    }
    const peer = peerOf(operator)
    const answer = await peer.receipt(aepId)
    if (answer.kind === 'refused') return answer
    const receipt = requireReceipt(answer.bytes, pack.report, configuration, peer.pqPublicKeyHash)
    // A peer hands out its own receipt; one of somebody else's would count for that one, and it may have another.
    if (receipt.operator !== operator) throw new Error(`it gave the receipt of ${receipt.operator}`)
    state.addReceipts(aepId, version, [receipt])
    return undefined
  }

  async function sign(operator: Hex, { report, receipts, signed }: Draft): Promise<PeerRefusal | undefined> {
    if (operator === own) {
      signed.set(own, await signReport(domain, report, deps.privateKey))
      return undefined
    }
    const answer = await peerOf(operator).attest(report, receipts)
    if (answer.kind === 'refused') return answer
    if (!(await isReportSignature(domain, report, operator, answer.signature)))
      throw new Error('its signature is wrong')
    signed.set(operator, answer.signature)
    return undefined
  }

  function peerOf(operator: Hex): Peer {
    const peer = peers.get(operator)
    if (!peer) throw new Error('the configuration has no such peer')
    return peer
  }

  /** Also runs after an attempt: an answer that came late completes a report like any other. */
  function proceed(): void {
    try {
      const complete = drafts.find(({ signed }) => signed.size === need)
      if (!complete) beginReport()
      else if (!isSubmitted) submit(complete.report, complete.signed)
      isSubmitted ||= complete !== undefined
    } catch (error) {
      log.warn({ aepId, ...errorFields(error) }, 'a quorum could not be gathered')
    }
    if (isSubmitted || busy.size === 0) end()
  }

  function beginReport(): void {
    const last = drafts.at(-1)
    const isUnderWay = last?.signers.some(operator => busy.has(operator) && owed.get(operator) === last)
    if (ready.size < need || (isUnderWay && !last?.isLate)) return
    const signers = [...ready].slice(0, need)
    const receipts = signers.flatMap(operator => state.receiptOf(aepId, version, operator) ?? [])
    const report = { ...pack.report, receiptsRoot: receiptsRoot(receipts), configVersion: version }
    state.addSet(report.receiptsRoot, aepId, version, receipts, clock.nowMs())
    const draft = { report, receipts: receipts.map(({ bytes }) => bytes), signers, signed: new Map(), isLate: false }
    drafts.push(draft)
    for (const operator of signers) {
      ready.delete(operator)
      owed.set(operator, draft)
      void ask(operator)
    }
    void clock.sleep(deps.graceMs).then(() => {
      draft.isLate = true
      proceed()
    })
  }

  return {
    version,
    async attempt() {
      isSubmitted = false // the last transaction was dropped
      const ended = new Promise<void>(resolve => {
        end = resolve
      })
      for (const operator of operators) if (!busy.has(operator) && !ready.has(operator)) void ask(operator)
      proceed()
      const waiting = new AbortController()
      const { patienceMs } = deps
      await Promise.race([ended, ...(patienceMs === undefined ? [] : [clock.sleep(patienceMs, waiting.signal)])])
      waiting.abort()
      if (isSubmitted) return { kind: 'submitted', signers: need }
      const receipts = state.receiptsOf(aepId, version).length
      const isRefused = operators.length - refusers.size < need
      if (receipts < need)
        return { kind: 'waiting', for: 'receipts', have: receipts, need, ...(isRefused && { isRefused }) }
      return { kind: 'waiting', for: 'signatures', have: Math.max(0, ...drafts.map(({ signed }) => signed.size)), need }
    },
  }
}
