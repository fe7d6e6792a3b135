import type { ResultUnit } from '@nexus/cover/plan/results/pays'
import type { LostSeconds } from '@nexus/cover/plan/results/progress'
import type { SiteState } from '@nexus/cover/plan/results/sites'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { repeated } from '../../shared/fields.ts'

export const receiverOption = repeated(
  'url',
  "for results: a receiver with the payee's signed readings, to show results that have no evidence yet; can be repeated",
  text => {
    if (/^https?:\/\//.test(text) && URL.canParse(text)) return text
    throw inputError('usage', `invalid --receiver "${text}": expected a URL such as https://readings.example.org`)
  },
)

export const resultText = (result: bigint, unit: ResultUnit): string => `${unscaleDecimal(result, 2)} ${unit}`

/** Such as `12.5 h stopped, 10 min silent`. */
export const lostText = (lost: LostSeconds): string =>
  Object.entries(lost)
    .filter(([, seconds]) => seconds > 0)
    .map(([cause, s]) => `${s < 3_600 ? `${Math.ceil(s / 60)} min` : `${Number((s / 3_600).toFixed(1))} h`} ${cause}`)
    .join(', ')

export function siteText({ refusal, problem, warning, inspectedUntil }: SiteState): string {
  const inspected = inspectedUntil !== null && `inspected until ${formatUtcSeconds(inspectedUntil).slice(0, 10)}`
  const parts = [refusal && `refused: ${refusal}`, problem && `earns nothing: ${problem}`, inspected, warning]
  return parts.filter(Boolean).join('; ')
}
