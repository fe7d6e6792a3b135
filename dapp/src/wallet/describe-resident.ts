import { residentRegisterAbi } from '@nexus/chain/abi/ResidentRegister'
import { decodeChoice } from '@nexus/funding/residents/ballot'
import { decodeFunctionData, type Hex } from 'viem'
import type { CallSummary } from './summary.ts'

export function describeResidentCall(data: Hex): CallSummary {
  const { functionName, args } = decodeFunctionData({ abi: residentRegisterAbi, data })
  if (functionName !== 'vote') return { action: 'letter', facts: [] }
  const choices = args[1].map(decodeChoice)
  return {
    action: 'credits',
    facts: [{ label: 'credits', text: `${choices.reduce((sum, { credits }) => sum + credits, 0)}` }],
    details: [args[0], ...choices.map(({ projectId, credits }) => `${projectId}: ${credits}`)].join('\n'),
  }
}
