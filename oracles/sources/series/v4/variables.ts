import { excerpt, Refusal } from '../../../shared/refusal.ts'
import type { Params } from '../../../types.ts'
import { membersOf } from '../v2/members.ts'

const MAX_VARIABLES = 8
/** The options in which variables can differ. The others, such as `address`, are about the whole input. */
const OWN_OPTIONS = 'value where unit sourceUnit factor min max missing missingIf quality step stamp'.split(' ')

const refuse = (problem: string) => new Refusal('bad-param', `variables: ${problem}`, { param: 'variables' })

/** Reads `rain: value=PRCP, unit=mm | ndvi: value=NDVI` into the options of each series. @throws Refusal */
export function readVariables(text: string, shared: Params): (readonly [name: string, options: Params])[] {
  const parts = text.split('|')
  if (parts.length > MAX_VARIABLES) throw refuse(`there are ${parts.length}, and the maximum is ${MAX_VARIABLES}`)
  const variables = parts.map(part => {
    const [, name, settings = ''] = /^([a-zA-Z][\w-]*):(.*)$/.exec(part.trim()) ?? []
    if (name === undefined) throw refuse(`cannot read "${excerpt(part)}": write it as "rain: value=PRCP, unit=mm"`)
    const own = Object.fromEntries(settings.split(/,(?= *\w+=)/).map(readOption))
    const where = [shared['where'], own['where']].filter(Boolean).join('; ')
    const options: Params = { ...shared, ...own, ...(where === '' ? {} : { where }) }
    if (options['place'] || membersOf(`${options['value']}`) !== null)
      throw refuse('all must be of one place: choose it with where=')
    return [name, options] as const
  })
  if (new Set(variables.map(([name]) => name)).size < variables.length) throw refuse('two have the same name')
  return variables
}

function readOption(text: string): [name: string, value: string] {
  const [, name = '', value = ''] = /^(\w+)=(.+)$/.exec(text.trim()) ?? []
  if (OWN_OPTIONS.includes(name)) return [name, value]
  throw refuse(`unknown option "${excerpt(text.trim())}"; use one of: ${OWN_OPTIONS.join(', ')}`)
}
