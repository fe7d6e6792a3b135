import type { Hex } from '@nexus/kit/canonical'
import { z } from 'zod'
import type { SourceAccess } from './fetch.ts'
import { moveSchema } from './http-access.ts'

const hash = z.string().regex(/^0x[0-9a-f]{64}$/, 'a lower-case 32-byte hash') as z.ZodType<Hex>
const url = z.url({ protocol: /^https?$/, error: 'an http(s) URL' })

/** A rail has asked for this entry, so it never replaces a grid that has the same name. */
const ofRail = z.boolean().optional()

/** Where a service gets a dataset, and under which licence. */
const accessSchema = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('http'),
    baseUrl: url.nullable().default(null),
    /** The start of the feeds' addresses for which `baseUrl` stands in. Default: that of a named source's publisher. */
    replaces: url.optional(),
    /** Further tables, or origins of services. Each is read only for terms that name it. */
    alsoAt: z.array(url).optional(),
    /** The publisher's new addresses. `nexus operator allow --moved` writes them. */
    moves: z.array(moveSchema).optional(),
    ofRail,
    licence: z.string().min(1),
    /** A token, or `Basic user:password`, in a file that only its owner can read. */
    loginFile: z.string().min(1).optional(),
    // These replace what the description of a named source says.
    login: z
      .strictObject({
        in: z.enum(['header', 'query']),
        name: z.string().regex(/^[\w-]+$/, 'the name of a header or a parameter'),
        prefix: z.string().optional(),
      })
      .optional(),
    requestsPerSecond: z.number().min(0.001).max(1_000).optional(),
    /** Null: it keeps all, as an archive does. */
    retentionDays: z.int().min(1).max(3_650).nullable().optional(),
    redirectsTo: z
      .array(z.string().regex(/^https?:\/\/[^/]+\/?$/, 'an origin such as https://*.example.org'))
      .optional(),
  }),
  z.strictObject({
    kind: z.literal('pinned'),
    path: z.string().min(1),
    url: z.string().min(1),
    /** Values in `url` that look like keys, and that anybody may know. Apply refuses others. */
    public: z.array(z.string()).optional(),
    licence: z.string().min(1),
    /** RFC 3339; default: when the file was written. */
    retrievedAt: z.string().min(1).optional(),
    sha256: hash.optional(),
  }),
  z.strictObject({
    kind: z.literal('stations'),
    receivers: z.array(url).min(1).max(31),
    licence: z.string().min(1),
    ofRail,
  }),
  /** Under the name `chirps-v3` or `era5`: the mirror or login with which the node cuts that grid. */
  z.strictObject({
    kind: z.literal('grid'),
    baseUrl: url.nullable().default(null),
    licence: z.string().min(1),
    loginFile: z.string().min(1).optional(),
    requestsPerSecond: z.number().min(0.001).max(1_000).optional(),
  }),
  /** Under the name `rail-evidence`: the node reads the members of indices over rails at its own endpoint. */
  z.strictObject({
    kind: z.literal('evidence'),
    licence: z.literal('public-domain').default('public-domain'),
    /** Attestation services (EAS) that are neither the chain's own nor the one that a deployment brings. */
    attestations: z.array(z.string().regex(/^0x[0-9a-fA-F]{40}$/, 'an address') as z.ZodType<Hex>).optional(),
  }),
])
export const [httpAccessSchema] = accessSchema.options
export const sourcesSchema = z.record(z.string(), accessSchema).prefault({})

export type Sources = Record<string, SourceAccess>

/** Paths of pinned copies and logins are relative to the configuration file. */
export const resolveSources = (sources: z.infer<typeof sourcesSchema>, at: (file: string) => string): Sources =>
  Object.fromEntries(
    Object.entries(sources).map(([dataset, access]) => {
      if ('loginFile' in access && access.loginFile) return [dataset, { ...access, loginFile: at(access.loginFile) }]
      if (access.kind !== 'pinned') return [dataset, access]
      const { sha256, retrievedAt, ...rest } = access
      const known = { ...(sha256 ? { sha256 } : {}), ...(retrievedAt ? { retrievedAt } : {}) }
      return [dataset, { ...rest, path: at(access.path), ...known }]
    }),
  )
