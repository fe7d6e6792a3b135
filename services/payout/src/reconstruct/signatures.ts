import { areNamed, configurationOf, recoveredFrom, reportOf } from './call-signatures.ts'
import { type Configuration, signersOf } from './committee.ts'
import type { AnchorFact, EvidenceFacts } from './facts.ts'
import { committedSet, type HeldReceipts, receiptsFor } from './receipts.ts'
import type { EvidenceStep } from './step.ts'

/**
 * A quorum signed the report. Its signatures are in the call that anchored it, if whoever carried it left that call readable: the
 * registry does not care how it was called. Else the operators' receipts say so: the registry stored their root, which it does only
 * under a quorum's signatures, and each receipt is its operator's own signed word for this very report.
 */
export const signatures: EvidenceStep = async facts => {
  const anchor = await facts.anchor()
  const configuration = await configurationOf(facts, anchor)
  const named = signersOf(configuration, anchor.signers).map(({ operator }) => operator)
  const recovered = await recoveredFrom(facts, anchor, named)
  const isSigned = areNamed(recovered, named)

  const held = await receiptsIn(facts, anchor, configuration)
  const set = committedSet(held, configuration.quorum, anchor.receiptsRoot, named)
  const { operators } = configuration
  const receipts = set ? `${set.length} receipts have the anchored root` : whyNotChecked(held, configuration)
  if (!isSigned && set) {
    const receipted = { operators: set.map(({ operator }) => operator), receiptsRoot: anchor.receiptsRoot }
    const note = `by receipts, as the anchor's transaction shows no signatures that hold: ${receipts}, of ${operators.length} operators`
    return { expected: receipted, actual: receipted, note }
  }
  // Signatures that do not hold count for nothing, and are wrong only where nothing else makes up for them.
  const problems = set ? [] : held.broken.filter(({ operator }) => named.includes(operator)).map(({ reason }) => reason)
  if (!isSigned) problems.push(`no call in the anchor's transaction carries signatures that hold; receipts ${receipts}`)
  // Receipts that were not compared stand on neither side: the note says so.
  const compared = set ? { receiptsRoot: anchor.receiptsRoot } : {}
  return {
    expected: { operators: named, ...compared },
    actual: { operators: recovered, ...compared },
    note: `by signatures of ${named.length} of ${operators.length} operators; ${receipts}`,
    problems,
  }
}

async function receiptsIn(
  facts: EvidenceFacts,
  anchor: AnchorFact,
  configuration: Configuration,
): Promise<HeldReceipts> {
  const files = await facts.pack().then(
    pack => pack.files,
    error => {
      if (error.exitCode !== 3) throw error
      return null
    },
  )
  return receiptsFor(reportOf(facts, anchor), configuration, files ?? new Map())
}

const whyNotChecked = ({ valid }: HeldReceipts, { quorum }: Configuration): string =>
  valid.length < quorum
    ? `not checked: ${valid.length} of ${quorum} receipts in the store`
    : `not checked: none of the sets of ${valid.length} receipts in the store has the anchored root`
