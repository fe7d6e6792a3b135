import { METRICS, type Metric } from '@nexus/evidence/stations/signed/reading'
import { z } from 'zod'
import { conversionFields } from '../amounts.ts'
import { checkUnit } from '../intake/mapping.ts'

/** An amount would count again each time it is read. */
const AMOUNTS = ['rain', 'down']
const metrics = Object.keys(METRICS).filter(metric => !AMOUNTS.includes(metric)) as [Metric, ...Metric[]] // keys of METRICS

/** The URI of the namespace, and the identifier in it. */
export const NODE_ID = /^nsu=([^;]+);(i=\d+|s=.+|g=[\da-fA-F-]{36}|b=[\w+/=]+)$/

const nodeSchema = z
  .strictObject({
    /** The device whose reading it is. */
    device: z.string(),
    metric: z.enum(metrics),
    node: z
      .string()
      .regex(
        NODE_ID,
        'a node such as nsu=urn:plant;s=Pump1.Energy. Name the namespace by its URI: its index can change',
      ),
    scale: conversionFields.scale,
    offset: conversionFields.offset,
    missing: conversionFields.missing,
    /** Of the number after scale and offset. */
    unit: z.string().optional(),
    /** The server's name for `unit`, if that is none that we know. */
    serverUnit: z.string().min(1).optional(),
    everySeconds: z.int().min(10).max(86_400).default(600),
    /** What the server stores: a value at least once in `everySeconds`, only the changes, or nothing. */
    history: z.enum(['samples', 'changes', 'none']).default('samples'),
    /** A value with an older source timestamp is stale. Null: any age. Default: two intervals, or any age with `changes`. */
    maxAgeSeconds: z.int().min(10).nullable().optional(),
  })
  .superRefine(checkUnit)
export type OpcuaNode = z.infer<typeof nodeSchema>

export const opcuaSchema = z.strictObject({
  endpoint: z
    .url({ protocol: /^opc\.tcp$/, error: 'an address such as opc.tcp://192.168.1.20:4840' })
    .refine(url => !url.includes('@'), 'put the user and the password file into "login", not into the address'),
  /** Of the server's certificate. Nothing is read without it: the doctor shows it. */
  serverSha256: z
    .string()
    .transform(text => text.replace(/^0x|[:\s]/g, '').toLowerCase())
    .pipe(
      z.string().regex(/^[\da-f]{64}$/, 'the SHA-256 of the certificate: 64 hex digits (a thumbprint of 40 is SHA-1)'),
    )
    .optional(),
  /** Left out, the session is anonymous. */
  login: z.strictObject({ user: z.string().min(1), passwordFile: z.string().min(1) }).optional(),
  timeoutMs: z.int().min(100).max(120_000).default(10_000),
  nodes: z.array(nodeSchema).min(1).max(1_000),
})
export type OpcuaConfig = z.infer<typeof opcuaSchema>
