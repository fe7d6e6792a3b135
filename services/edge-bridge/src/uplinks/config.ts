import type { Hex } from '@nexus/kit/canonical'
import { milliseconds, url } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { publicKeySchema } from '../public-key.ts'

const wait = {
  /** The path is used only after the paths before it have failed for so long. */
  afterSeconds: z.int().min(0).optional(),
}
const networkSchema = z.strictObject({ url, timeoutMs: milliseconds.optional(), ...wait })
const stickSchema = z.strictObject({
  /** Where the stick is mounted. */
  stick: z.string().min(1),
  /** Readings leave with the time of this machine's clock, although no receiver has confirmed it. */
  trustClock: z.boolean().optional(),
  /** Left free for the acknowledgements. */
  minFreeBytes: z.int().min(0).optional(),
  ...wait,
})
export type NetworkPath = z.infer<typeof networkSchema>
export type StickPath = z.infer<typeof stickSchema>
export type Path = NetworkPath | StickPath

export const receiverSchema = z.strictObject({
  name: z.string().regex(/^[\w.-]{1,64}$/, 'letters, digits, dot, hyphen or underscore, at most 64'),
  key: publicKeySchema,
  /** The cheapest first. */
  paths: z
    .array(z.union([networkSchema, stickSchema], 'a path such as {"url": "https://…"} or {"stick": "/media/usb"}'))
    .min(1)
    .max(16),
  /** It gets readings only while a required receiver does not, and its acknowledgement frees nothing. */
  isStandby: z.boolean().optional(),
})
export type ReceiverConfig = z.infer<typeof receiverSchema>

interface Receivers {
  receiver?: { url: string; key: Hex } | undefined
  receivers?: readonly ReceiverConfig[] | undefined
}

/** The setting `receiver` is short for a first receiver of that name with one path. */
export const receiversOf = ({ receiver, receivers = [] }: Receivers): ReceiverConfig[] => [
  ...(receiver ? [{ name: 'receiver', key: receiver.key, paths: [{ url: receiver.url }] }] : []),
  ...receivers,
]

export function checkReceivers(config: Receivers, context: z.RefinementCtx): void {
  const all = receiversOf(config)
  const refuse = (message: string) => context.addIssue({ code: 'custom', path: ['receivers'], message })
  if (all.length > 0 && all.every(({ isStandby }) => isStandby)) refuse('all are standbys: one must be required')
  all.forEach(({ name, key, paths }, i) => {
    const before = all.slice(0, i)
    const twin = before.find(one => one.key === key)
    if (twin) refuse(`"${twin.name}" and "${name}" have the same key: list one receiver with several paths`)
    if (before.some(one => one.name === name)) refuse(`two receivers have the name "${name}": rename one`)
    if (new Set(paths.map(nameOf)).size < paths.length) refuse(`"${name}" has the same path twice: remove one`)
  })
}

export const isStick = (path: Path): path is StickPath => 'stick' in path

/** Takes user and password out of the URLs in a text. */
export const withoutPassword = (text: string): string => text.replace(/(https?:\/\/)[^\s/]*@/g, '$1')

/** How logs, metrics and the doctor call a path. */
export const nameOf = (path: Path): string => (isStick(path) ? path.stick : withoutPassword(path.url))
