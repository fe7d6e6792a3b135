import { defaultGate } from '@nexus/funding/chain/network'
import { useState } from 'react'
import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useProposeWords } from '../rail/propose/words.ts'
import { Impossible, Sending } from '../wallet/sending.tsx'
import { planGate } from './gate.ts'
import { useRoundWords } from './words.ts'

/** The gate of a round that is proposed. If it is not there yet, `remedy` creates it: a proposal can only name one that exists. */
export function useGate() {
  const { say } = useProposeWords()
  const round = useRoundWords()
  const suite = useSuite()
  const [newGate, setNewGate] = useState<Awaited<ReturnType<typeof planGate>>>(null)
  const usualGate = defaultGate(suite.manifest)

  /** @throws Impossible */
  async function gateOf(office: Address | null): Promise<Address> {
    setNewGate(null)
    if (!office && usualGate) return usualGate
    const gate = office && (await planGate(suite, office))
    if (!gate) throw new Impossible(round.say('new.no-service'))
    if (gate.calls.length === 0) return gate.address
    setNewGate(gate)
    throw new Impossible(say('form.gate-first'))
  }
  const remedy = newGate && (
    <Sending name={`gate.${newGate.address}`} plan={async () => newGate.calls} result={say('form.gate-made')} />
  )
  return { usualGate, gateOf, remedy }
}
