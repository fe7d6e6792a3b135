import { isFrozen } from '@nexus/chain/contracts'
import { contractDoors, type Key, keys, listFunctions, type Victim } from '@nexus/governance/powers/keys'
import { linesOf } from '@nexus/governance/powers/lines'
import { type OpenUse, openUses } from '@nexus/governance/powers/open-functions'
import type { Powers } from '@nexus/governance/powers/powers'
import { type Role, roles } from '@nexus/governance/powers/roles'
import type { Address } from 'viem'

const ADMIN = {
  id: 0n,
  name: 'ADMIN',
  may: 'say who holds a role and which functions ask for it',
  mayNever: 'be a key: what holds it is a contract through which several decide',
}

/** Pools of one kind have the same functions. */
const once = (lines: readonly string[]) => [...new Set(lines)]

/** Lists titles such as `CoverPools.end` by their contract. */
const functionsCell = (titles: readonly string[]) =>
  [...Map.groupBy(titles, title => title.replace(/\..*/, ''))]
    .map(
      ([contract, some]) =>
        `\`${contract}\`: ${some
          .map(title => title.replace(/.*\./, ''))
          .sort()
          .join(', ')}`,
    )
    .join('; ') || '–'

const worstCell = (worst: string, victims?: readonly Victim[]) =>
  victims ? `${worst}. *At risk: ${victims.join(', ')}*` : worst

const keyRow = (key: Key) =>
  `| **${key.name}** | ${key.term} | ${worstCell(key.worst, key.harms?.victims)} | ${functionsCell(listFunctions(key))} |`

function openRow({ name, worst, victims, functions = {}, withCaller = {} }: OpenUse): string {
  const titles = [functions, withCaller].flatMap(functions => listFunctions({ functions }))
  return `| **${name}** | ${worstCell(worst, victims)} | ${functionsCell(titles)} |`
}

/**
 * The powers that a chain showed, as a page.
 * @param nameOf what an address is called; addresses differ from chain to chain, names do not
 * @param conditions of the constitution, in words
 */
export function powersPage(
  { functions, holders }: Powers,
  nameOf: (address: Address) => string,
  conditions: readonly { reads: string }[],
): string {
  const present = new Set(functions.map(({ contract }) => contract))
  const isUnused = (role: Role) => Object.keys(role.functions).every(name => isFrozen(name) && !present.has(name))
  const all = [ADMIN, ...(roles as readonly Role[]).filter(role => !isUnused(role))]
  const rows = all.map(({ id, name, may, mayNever }) => {
    const who = (holders.get(id) ?? []).map(nameOf).sort().join(', ') || 'nobody'
    const opens = functions.filter(({ gate }) => 'role' in gate && gate.role === id)
    const names = opens.map(({ contract, function: title }) => `\`${contract}.${title.replace(/\(.*$/, '')}\``)
    return `| **${name}** | ${who} | ${may} | ${mayNever} | ${once(names).join(', ') || '–'} |`
  })
  // A function that turned the stranger away must not stand only among those that are open to everyone.
  const closed = functions
    .map(({ contract, function: signature }) => `${contract}.${signature.replace(/\(.*$/, '')}`)
    .filter(title => linesOf(title).every(({ caller }) => caller === 'anybody'))
  if (closed.length > 0)
    throw new Error(`a stranger cannot call ${once(closed).join(', ')}: say who can, in keys.ts or roles.ts`)
  return [
    '# Powers',
    '',
    "This page says of every function that writes who may call it, and the worst that this caller can do to somebody else: [one key](#keys), [anybody](#open-to-everyone), [a role](#roles-of-the-accessmanager), or [a contract](#doors-of-the-contracts-themselves). `nexus doctor --keys` prints a network's own keys, from the same table.",
    '',
    '*At risk* names who can end with less money by that power. A *decision* of the seats or a *proposal* of a rail is at risk if it can fail after it has passed. A delay is no loss, and neither is a step that a keeper would take anyway.',
    '',
    '`npm run powers` writes the page from [keys.ts](../../services/governance/src/powers/keys.ts), [open-functions.ts](../../services/governance/src/powers/open-functions.ts) and [roles.ts](../../services/governance/src/powers/roles.ts), and from a chain',
    'on which the powers were handed over and a stranger called every function. A test fails if none of those files has a line for a function.',
    'The [frozen contracts](../released/README.md#residual-risks) have further offices.',
    '',
    '## Keys',
    'Accounts that anybody can make count as the same key. [The threat model](../explanation/threat-model.md) says what several keys can do together.',
    '',
    '| Key | Who has it | The worst that it can do alone | Functions |',
    '|---|---|---|---|',
    ...Object.values<Key>(keys).map(keyRow),
    '',
    '## Open to everyone',
    'If a function is also listed under a key, that key can do more with it.',
    '',
    '| Anybody can | The worst that this does to somebody else | Functions |',
    '|---|---|---|',
    ...openUses.map(openRow),
    '',
    '## Roles of the AccessManager',
    '| Role | Held by | May | May never | Functions |',
    '|---|---|---|---|---|',
    ...rows,
    '',
    '## Doors of the contracts themselves',
    '| Lets in only | The worst that it can do | Functions |',
    '|---|---|---|',
    ...contractDoors.map(door => `| ${door.name} | ${door.worst} | ${functionsCell(listFunctions(door))} |`),
    '',
    '## What no decision may break',
    'Conditions of the constitution. One that held before a decision and does not after it makes the whole decision revert; emergencies skip them.',
    '',
    ...conditions.map(({ reads }) => `- ${reads}`),
    '',
    'The Safe acts by decisions of six seats: [governance](../explanation/governance.md).',
    '',
  ].join('\n')
}
