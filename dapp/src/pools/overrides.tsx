/** Shows the boxes that lift the refusals of a purchase. A box appears only after its refusal. */
import { useState } from 'react'
import { RiskBox } from '../ui/risk-box.tsx'
import { useMoneyWords } from '../words/money/texts.ts'

const RISKS = [
  ['allowUnmeasured', 'risk.unmeasured'],
  ['beyondBonds', 'risk.beyond-bonds'],
] as const
type Override = (typeof RISKS)[number][0]

export function useOverrides() {
  const { say } = useMoneyWords()
  const [overrides, setOverrides] = useState<Partial<Record<Override, boolean>>>({})
  return {
    overrides,
    /** Shows the box that the details of a refusal name, if they name one. */
    offerBox({ override }: Record<string, unknown>): void {
      for (const [name] of RISKS) if (name === override) setOverrides(shown => ({ [name]: false, ...shown }))
    },
    boxes: RISKS.filter(([name]) => name in overrides).map(([name, label]) => (
      <RiskBox
        key={name}
        label={say(label)}
        isTicked={overrides[name] === true}
        changed={isTicked => setOverrides({ ...overrides, [name]: isTicked })}
      />
    )),
  }
}
