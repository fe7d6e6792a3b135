import { inputError } from '@nexus/kit/errors'
import { type Complaint, claimText } from '@nexus/payments/policies/complaints/complaints'
import { noSuchComplaint } from '@nexus/payments/policies/complaints/records'
import type { SalesClient } from '@nexus/payments/policies/premiums/client'
import { lines, nameOf, writePrivate } from '../pay/shared.ts'
import type { Input } from '../shared/fields.ts'
import { requireAbsent } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import type { salesOptions } from './fields.ts'

const complaintLines = ({ reference, madeAtMs, phone, language, sale, text, answers }: Complaint): string[] => [
  `${reference} ${answers.length > 0 ? 'answered' : 'open'}, ${new Date(madeAtMs).toISOString().slice(0, 10)}, ${phone} (${language}), ${sale ? `sale ${sale}` : 'no sale'}: ${JSON.stringify(text)}`,
  ...answers.map(({ officer, answer }) => `  ${officer}: ${JSON.stringify(answer)}`),
]

export async function handleComplaints(client: SalesClient, options: Input<typeof salesOptions>): Promise<void> {
  const { answer, claimFile } = options
  const reference = options.complaint?.trim().toUpperCase()
  if (!reference && (answer ?? claimFile) !== undefined)
    throw inputError('usage', 'name the complaint with --complaint REFERENCE')
  if (claimFile) await requireAbsent(claimFile)
  if (reference && answer !== undefined) await client.answer(reference, answer, nameOf(options.by))
  const complaints = (await client.complaints()).filter(one => !reference || one.reference === reference)
  const [first] = complaints
  if (reference && !first) throw noSuchComplaint()
  if (claimFile && first) await writePrivate(claimFile, claimText(first))
  const subject = first?.cover ? `--for ${first.holder} --about policy:${first.cover}` : '--respondent ADDRESS'
  emit(options.json === true, { complaints }, () =>
    lines(
      ...complaints.flatMap(complaintLines),
      !first && 'no complaints',
      claimFile !== undefined &&
        `Next: nexus complaint open ${subject} --claim-file ${claimFile} --compensation AMOUNT`,
    ),
  )
}
