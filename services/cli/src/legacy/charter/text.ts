import type { CarrierView, CharterView, Guard, Holder } from '@nexus/governance/legacy/charter/charter'
import { printable } from '@nexus/kit/printable'
import { formatUtcSeconds } from '@nexus/kit/time'

export const holderText = ({ name, address }: Holder) => (name ? `${name} (${address})` : address)

function guardText(guard: Guard): string {
  if (guard.kind === 'anyone') return 'anyone can call it'
  if (guard.kind === 'only') return `only ${guard.who} can call it`
  if (guard.kind === 'unknown') return 'not a Nexus contract: unknown who can call it'
  return `needs the role ${guard.role} (${guard.roleId}), held by ${guard.holders.map(holderText).join(', ') || 'no account'}`
}

function carrierText(carrier: CarrierView): string[] {
  if (carrier.kind === 'feed')
    return [
      `feed ${carrier.feedId}`,
      `  new reports have level ${carrier.cap} at most; ${carrier.modelComponent ? `model ${carrier.modelComponent}` : 'not linked to a model'}`,
    ]
  const target = carrier.contract ?? carrier.target
  if (carrier.kind === 'policy') return [`policy ${carrier.policyId} of ${target}: ${carrier.status}`]
  return [`${target}.${carrier.function ?? carrier.selector}`, `  ${guardText(carrier.guard)}`]
}

export function charterText(view: CharterView): string {
  const of = view.version === view.latestVersion ? '' : ` of ${view.latestVersion}`
  const clauses = view.clauses.flatMap(({ label, text, textHash, sinceVersion, carriers }) => [
    '',
    `${printable(label)}  (since version ${sinceVersion}${text === null ? ', repealed' : ''})`,
    ...(text === null
      ? []
      : [
          ...text.split('\n').map(line => `  ${printable(line)}`),
          `  hash ${textHash}`,
          ...(carriers.length === 0 ? ['  not enforced on chain'] : ['  enforced by']),
          ...carriers.flatMap(carrierText).map(line => `    ${line}`),
        ]),
  ])
  return [
    `${printable(view.name)}, version ${view.version}${of}, keeper: ${holderText(view.keeper)}`,
    `  hash of all amendments: ${view.charterHash}`,
    ...(view.amendedAt ? [`  last amended ${formatUtcSeconds(view.amendedAt)}`] : []),
    ...clauses,
  ].join('\n')
}
