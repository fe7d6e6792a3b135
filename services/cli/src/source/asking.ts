/** What the commands that ask a named source have in common. */
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { type Choices, choicesInLink, type NamedSource } from '@nexus/evidence/packs/named-sources'
import type { Asking } from '@nexus/evidence/packs/read-named'
import { inputError } from '@nexus/kit/errors'
import { downloadProgress } from '../shared/download.ts'
import type { Questions } from '../shared/questions.ts'

export function splitSetting(setting: string): [string, string] {
  const equals = setting.indexOf('=')
  if (equals > 0) return [setting.slice(0, equals), setting.slice(equals + 1)]
  throw inputError('bad-param', `"${setting}" is not name=value`, { param: setting })
}

/**
 * The user's choices; `address=` stands for those in a link of the publisher's.
 * @param questions asks for the missing ones, except coordinates
 */
export async function readChoices(
  source: NamedSource,
  settings: readonly (readonly [string, string])[],
  questions?: Questions,
): Promise<Choices> {
  const { address, ...named } = Object.fromEntries(settings)
  const choices = { ...(address === undefined ? {} : choicesInLink(source, address)), ...named }
  for (const [name, choice] of Object.entries(source.service.choices)) {
    if (questions === undefined || choice.default !== undefined || name === 'latitude' || name === 'longitude') continue
    choices[name] = await questions.ask(choices[name], {
      flag: `${name}=`,
      text: `${name}: ${choice.description}, such as ${choice.example}`,
      read: answer => answer,
    })
  }
  return choices
}

export function askingOf(
  catalogue: Catalogue,
  { mirror, login }: Pick<Asking, 'mirror' | 'login'>,
  clock = { nowSeconds: () => Math.floor(Date.now() / 1000) },
): Asking {
  if (mirror !== undefined && !/^https?:$/.test(URL.parse(mirror)?.protocol ?? ''))
    throw inputError('usage', `invalid --mirror "${mirror}": expected an address such as https://mirror.example/api`)
  return { catalogue, clock, mirror, login, interactive: { onProgress: downloadProgress() } }
}

/** For several places, whose count is on the terminal's line: it shows only the waits of downloads. */
export function showingOnlyWaits(asking: Asking): Asking {
  const show = asking.interactive?.onProgress
  return { ...asking, interactive: { onProgress: progress => progress.kind === 'retrying' && show?.(progress) } }
}
