/** Commands that carry out a ruling, or record that it was not carried out. */
import {
  apologise as apologiseAction,
  proveCorrection as correctAction,
  proceedAgainstComponent,
} from '@nexus/governance/grievance/actions/orders'
import { orderKinds } from '@nexus/governance/grievance/case'
import { inputError } from '@nexus/kit/errors'
import { declaredCommand } from '../shared/declared.ts'
import { required } from '../shared/fields.ts'
import { readText } from '../shared/files.ts'
import type { NamedCall } from '../shared/named-calls.ts'
import { parseHash } from '../shared/release.ts'
import { transaction } from '../shared/transaction.ts'
import { onCase } from './declared.ts'
import { caseArgument, caseStep, PACK, planOnCase } from './options.ts'

const ordersCall = (name: string, ...args: unknown[]): NamedCall => ({
  contract: 'GrievanceOrders',
  function: name,
  args,
})

const award = caseStep({
  contract: 'GrievanceOrders',
  function: 'award',
  title: 'Award compensation',
  description:
    'Award the compensation that a ruling ordered, as far as the money and the limit of the commons reach. What is not awarded within 90 days is lost. `nexus commons collect` then pays it out. Anyone can do this.',
})

const proceed = declaredCommand(proceedAgainstComponent, {
  ...onCase,
  description: 'Take the next step of an ordered suspension or delisting of a component. Anyone can do this.',
})

const proveCorrection = declaredCommand(correctAction, {
  ...onCase,
  description:
    'Prove that an ordered correction was made, with a final revision of the evidence pack. Anyone can do this.',
  example: `17 ${PACK}`,
  args: ['caseId', 'aep'],
  keys: { aepId: 'aep' },
  inputs: { ...caseArgument, aep: required('evidence-id', 'ID of the revised evidence pack', parseHash) },
})

const apologise = declaredCommand(apologiseAction, {
  ...onCase,
  description: 'Publish an ordered apology. Only the respondent can do this.',
  example: '17 --text-file apology.md --uri https://example.org/apology.md',
  keys: { text: null },
  inputs: { ...caseArgument, textFile: required('file', 'Text of the apology (UTF-8); its hash goes on chain') },
  read: async ({ textFile }) => ({ text: await readText(textFile) }),
})

function parseOrderKind(kind: string): number {
  const index = (orderKinds as readonly string[]).indexOf(kind)
  if (index >= 0) return index
  throw inputError('bad-order', `unknown order "${kind}"; use one of: ${orderKinds.join(', ')}`, { kind })
}

const miss = transaction({
  description: 'Record that an order was not carried out in time. Anyone can do this.',
  example: '17 apology',
  args: { ...caseArgument, order: required('order', `Kind of order: ${orderKinds.join(', ')}`, parseOrderKind) },
  plan: ({ caseId, order }, { network }) =>
    planOnCase(network, caseId, 'Record a missed order', ordersCall('miss', caseId, order)),
})

export const orders = { award, proceed, 'prove-correction': proveCorrection, apologise, miss }
