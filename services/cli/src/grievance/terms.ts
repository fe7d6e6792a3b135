/** Commands for the terms under which cases are opened. */
import { type Asset, amountText, assetAt, parseAmount } from '@nexus/actions/asset'
import { readGrievanceToken } from '@nexus/governance/grievance/accounts'
import { arbiterBond } from '@nexus/governance/grievance/case'
import { type DeskTerms, deskTerms, termUnits } from '@nexus/governance/grievance/terms'
import { inputError } from '@nexus/kit/errors'
import { optional, requiredList } from '../shared/fields.ts'
import { withChainErrors } from '../shared/network.ts'
import { type Row, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { transaction } from '../shared/transaction.ts'

type TermName = keyof DeskTerms
const names = Object.keys(termUnits) as TermName[]

function valueText(name: TermName, value: bigint | number, token: Asset): string {
  if (termUnits[name] === 'assets') return amountText(BigInt(value), token)
  return termUnits[name] === 'seconds' ? `${value} s (${Number(value) / 86_400} days)` : `${value}`
}

const parseVersion = (text: string): number => {
  if (/^[1-9]\d{0,9}$/.test(text)) return Number(text)
  throw inputError('bad-version', `invalid --terms-version "${text}": expected a whole number from 1`, { text })
}

const show = query({
  description:
    'Show the rules for new cases: deadlines, bonds and panel sizes. A case keeps the version it was opened under.',
  example: '--terms-version 1',
  options: { termsVersion: optional('n', 'Show this version of the rules (default: the latest)', parseVersion) },
  async read({ termsVersion }, network) {
    const [found, bond] = await Promise.all([deskTerms(network, termsVersion), arbiterBond(network)])
    return { ...found, arbiterBondAssets: bond.bondAssets, token: await assetAt(network, bond.asset) }
  },
  json: ({ token: _, ...document }) => document,
  text: ({ version, terms, arbiterBondAssets, token }) =>
    rows(`Terms, version ${version}`, [
      ...names.map((name): Row => [name, valueText(name, terms[name], token)]),
      ['arbiter bond', `${amountText(arbiterBondAssets, token)}, the same for all versions`],
    ]),
})

/** @throws NexusError `bad-term` for what is no `name=value`, is named twice, or is no number */
function parseChanges(list: readonly string[], token: Asset): Partial<DeskTerms> {
  const changes = new Map<TermName, bigint | number>()
  for (const text of list) {
    const [, word, value = ''] = /^(\w+)=(.*)$/.exec(text) ?? []
    const name = names.find(one => one === word)
    if (!name)
      throw inputError(
        'bad-term',
        `invalid --set "${text}": expected NAME=VALUE with one of these names: ${names.join(', ')}`,
        { text },
      )
    if (changes.has(name)) throw inputError('bad-term', `${name} is set twice: remove one of the two values`, { text })
    if (termUnits[name] === 'assets') changes.set(name, parseAmount(value, token))
    else if (/^\d{1,9}$/.test(value)) changes.set(name, Number(value))
    else
      throw inputError('bad-term', `invalid --set "${text}": ${name} takes a whole number of ${termUnits[name]}`, {
        text,
      })
  }
  return Object.fromEntries(changes) as Partial<DeskTerms> // each name got the type of its unit
}

const set = transaction({
  description:
    'Change the rules for cases that are opened from now on. Needs the role GRIEVANCE_TERMS, which sets these rules.',
  example: '--set answerSeconds=1209600 "bondAssets=12.50 nxUSD"',
  options: {
    set: requiredList(
      'name=value',
      `Rules to change, such as answerSeconds=1209600 or "bondAssets=12.50 nxUSD"; the others stay. Names: ${names.join(', ')}`,
    ),
  },
  sender: 'role',
  async plan(input, { network }) {
    const [{ version, terms }, { token }] = await Promise.all([
      withChainErrors(() => deskTerms(network)),
      readGrievanceToken(network),
    ])
    const changes = parseChanges(input.set, token)
    const changed = names.filter(name => name in changes && changes[name] !== terms[name])
    if (changed.length === 0)
      throw inputError(
        'nothing-changes',
        `nothing to change: version ${version} of the terms already has these values`,
        { version },
      )
    const next = { ...terms, ...changes }
    return {
      title: 'Change the terms of new cases',
      calls: [{ contract: 'GrievanceDesk', function: 'setTerms', args: [next] }],
      effects: { version: version + 1, terms: next },
      rows: [
        ['version', `${version} → ${version + 1}; open cases keep the version they were opened under`],
        ...changed.map(
          (name): Row => [name, `${valueText(name, terms[name], token)} → ${valueText(name, next[name], token)}`],
        ),
      ],
    }
  },
})

export const caseRules = { terms: show, 'set-terms': set }
