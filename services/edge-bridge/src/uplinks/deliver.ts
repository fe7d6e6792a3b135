/** Hands the readings on a stick to a running receiver of any release, and writes its acknowledgements back. */
import { readdir } from 'node:fs/promises'
import path from 'node:path'
import { type Acknowledgement, isAcknowledged } from '@nexus/evidence/stations/signed/acknowledgement'
import { type Batch, START } from '@nexus/evidence/stations/signed/batch'
import { encodeBody, hashReading } from '@nexus/evidence/stations/signed/reading'
import type { Hex } from '@nexus/kit/canonical'
import { inputError, NexusError, tryAgainError, verificationError } from '@nexus/kit/errors'
import { jsonOf, type Transport } from '@nexus/runtime/http/transport'
import { z } from 'zod'
import { firstIn, TIMEOUT_MS } from '../agree.ts'
import { parseBatch } from '../receive.ts'
import { acknowledgementSchema, hex, refusalIn } from '../send.ts'
import { withoutPassword } from './config.ts'
import { devicesAt } from './history.ts'
import {
  causeOf,
  isOnTheWay,
  isReceipt,
  type Parcel,
  RECEIPT_SUFFIX,
  type Receipt,
  readParcel,
  receiptText,
  STICK_FOLDER,
  shortName,
  writeToStick,
} from './stick-files.ts'

export interface DeliverDeps {
  transport: Transport
  /** Of the receiver, without a slash at the end. */
  url: string
}

export interface Delivery {
  /** `sequence` is the last reading that the receiver has now. */
  devices: { device: Hex; name: string; added: number; sequence: number }[]
  /** Files that were not taken, and receipts that were not written. */
  problems: { file: string; message: string }[]
  /** Files for other receivers. */
  others: number
}

/** A parcel without its readings, so that a stick of any size fits the memory. */
interface Found extends Pick<Parcel, 'known' | 'after' | 'last'> {
  file: string
  device: Hex
  firstAt: number
}

interface Session extends DeliverDeps {
  key: Hex
  acceptGaps: boolean
  report(file: string, message: string): void
}

type Position = Pick<Acknowledgement, 'sequence' | 'hash'>

const stateSchema = z.object({ key: hex(64) })
/** Refusals that the acknowledgement itself explains to the gateway. */
const RESOLVED = ['missing', 'forked', 'reordered']

/**
 * Safe to repeat, and to mix with other sticks and with the network. A bad file stops no other.
 * @param acceptGaps accepts a gateway's word that readings of a board are lost
 * @throws NexusError `no-stick`, `no-receiver`, `peer-unreachable`, `peer-timeout`
 */
export async function deliverStick(deps: DeliverDeps, stick: string, { acceptGaps = false } = {}): Promise<Delivery> {
  const files = await filesOn(stick)
  const key = stateSchema.safeParse(await get(deps, '/ready')).data?.key
  const known = key && (await devicesAt(deps.transport, deps))
  if (!key || !known)
    throw inputError('no-receiver', `${withoutPassword(deps.url)} is not a receiver: check the address`)
  const delivery: Delivery = { devices: [], problems: [], others: 0 }
  const report = (file: string, message: string) => void delivery.problems.push({ file, message })
  const found: Found[] = []
  for (const file of files)
    try {
      const { receiver, batch, known, after, last } = await readParcel(file)
      if (receiver !== key) delivery.others++
      else found.push({ file, device: batch.device, firstAt: batch.readings[0]?.at ?? 0, known, after, last })
    } catch (error) {
      report(file, causeOf(error))
    }
  // Of two histories, the older comes first: the gateway has lost it, and can put its new readings behind it.
  found.sort((a, b) => a.after - b.after || a.firstAt - b.firstAt || b.last.sequence - a.last.sequence)
  const session = { ...deps, key, acceptGaps, report }
  for (const [device, parcels] of Map.groupBy(found, one => one.device)) {
    const listed = known.find(({ id }) => id === device)
    const file = path.dirname(parcels[0]?.file ?? stick)
    if (!listed) {
      const refusal = `device ${device} is not in the receiver's configuration: accept the gateway's devices.json`
      report(file, refusal)
      await writeReceipts(session, parcels, { device, acknowledgement: null, refusal })
      continue
    }
    try {
      delivery.devices.push({ device, name: listed.name, ...(await deliverDevice(session, device, listed, parcels)) })
    } catch (error) {
      if (!(error instanceof NexusError) || isNetwork(error)) throw error
      report(file, error.message)
    }
  }
  return delivery
}

const isNetwork = (error: unknown) => error instanceof NexusError && error.code.startsWith('peer-')

/** Takes the stick, its folder of readings, or a copy of either. */
async function filesOn(stick: string): Promise<string[]> {
  const walk = async (folder: string) =>
    (await readdir(folder, { recursive: true, withFileTypes: true }))
      .filter(entry => entry.isFile() && isOnTheWay(entry.name) && !isReceipt(entry.name))
      .map(({ parentPath, name }) => path.join(parentPath, name))
      .sort()
  const isFolder = (name: string) => name.toLowerCase().startsWith(STICK_FOLDER)
  try {
    if (isFolder(path.basename(path.resolve(stick)))) return await walk(stick)
    const folders = (await readdir(stick, { withFileTypes: true })).filter(
      one => one.isDirectory() && isFolder(one.name),
    )
    if (folders.length > 0) return (await Promise.all(folders.map(({ name }) => walk(path.join(stick, name))))).flat()
  } catch (cause) {
    throw inputError('no-stick', `${stick} cannot be read: ${(cause as Error).message}`, { stick }, cause)
  }
  throw inputError('no-stick', `${stick} has no folder ${STICK_FOLDER}: is the stick mounted there?`, { stick })
}

async function deliverDevice(session: Session, device: Hex, listed: { sequence: number }, parcels: readonly Found[]) {
  let state = await stateOf(session, device, listed.sequence)
  let head: Position = state.acknowledgement ?? START
  let added = 0
  const refused: { parcel: Found; error: unknown }[] = []
  for (const parcel of parcels)
    try {
      // more than once only if the network brings readings meanwhile
      while (head.sequence < parcel.last.sequence) {
        const batch = restOf(await readParcel(parcel.file), head, session.acceptGaps)
        const next = await post(session, batch)
        if (next.sequence <= head.sequence) throw tryAgainError('not-taken', 'the receiver did not store it')
        if (next.hash === parcel.last.hash) added += batch.readings.length
        head = next
      }
    } catch (error) {
      if (isNetwork(error)) throw error
      refused.push({ parcel, error })
    }
  const open = refused.filter(({ parcel }) => parcel.last.sequence > head.sequence)
  for (const { parcel, error } of open) session.report(parcel.file, causeOf(error))
  const told = open.find(({ error }) => error instanceof NexusError && !RESOLVED.includes(error.code))
  if (head.sequence !== state.acknowledgement?.sequence) state = await stateOf(session, device, head.sequence)
  await writeReceipts(session, parcels, { device, ...state, ...(told && { refusal: causeOf(told.error) }) })
  return { added, sequence: head.sequence }
}

/** What the receiver lacks of a parcel. The signature of the last reading covers any end of a batch. */
function restOf({ batch, after, gateway }: Parcel, head: Position, acceptGaps: boolean): Batch & { after?: number } {
  const { device, readings } = batch
  const first = readings[0]?.sequence ?? 0
  if (first > head.sequence + 1) {
    const lacking = `readings ${head.sequence + 1} to ${first - 1}`
    if (after !== head.sequence)
      throw tryAgainError('missing', `the receiver lacks ${lacking}: take the stick to the gateway and back`)
    if (!acceptGaps && !isSignedBy(batch, gateway))
      throw verificationError('gap', `the gateway says that ${lacking} are lost: if so, deliver with --accept-gaps`)
    return { ...batch, after }
  }
  const previous = readings
    .filter(({ sequence }) => sequence <= head.sequence)
    .reduce((hash, reading) => hashReading({ device, previous: hash }, encodeBody(reading)), batch.previous)
  if (previous !== head.hash)
    throw verificationError(
      'forked',
      `the receiver has another reading ${head.sequence}: take the stick to the gateway and back`,
    )
  return { ...batch, previous, readings: readings.filter(({ sequence }) => sequence > head.sequence) }
}

/** Anyone can sign a parcel. Its word on a gap counts if the same key has signed the readings. */
function isSignedBy(batch: Batch, key: Hex): boolean {
  try {
    return firstIn(batch, batch.readings[0]?.sequence ?? 0, key) !== undefined
  } catch {
    return false
  }
}

/** A receiver answers a reading that it has with its acknowledgement. */
async function stateOf(
  session: Session,
  device: Hex,
  last: number,
): Promise<Pick<Receipt, 'acknowledgement' | 'batch'>> {
  if (last === 0) return { acknowledgement: null }
  const batch = await get(session, `/batches/${device}?after=${last - 1}`)
  if (batch === undefined)
    throw tryAgainError('not-taken', `the receiver does not show its reading ${last} of ${device}`)
  const acknowledgement = await post(session, parseBatch(batch))
  if (acknowledgement.device !== device)
    throw verificationError('not-signed', 'the receiver answers for another device')
  return acknowledgement.sequence > last
    ? stateOf(session, device, acknowledgement.sequence)
    : { acknowledgement, batch }
}

/** One in each folder with parcels of the device, as several gateways can hear one board. */
async function writeReceipts(session: Session, parcels: readonly Found[], receipt: Omit<Receipt, 'answers'>) {
  for (const [folder, some] of Map.groupBy(parcels, ({ file }) => path.dirname(file))) {
    const file = path.join(folder, `${shortName(receipt.device)}${RECEIPT_SUFFIX}`)
    const answers = some.map(({ known, last }) => ({ known, last }))
    await writeToStick(file, receiptText({ ...receipt, answers })).catch(error =>
      session.report(file, `the acknowledgement cannot be written: ${causeOf(error)}. Mend that and deliver again`),
    )
  }
}

async function get({ transport, url }: DeliverDeps, route: string): Promise<unknown> {
  const request = { method: 'GET', url: `${url}${route}`, timeoutMs: TIMEOUT_MS, mostBytes: 1_000_000 } as const
  return jsonOf(await transport.request(request))
}

async function post({ transport, url, key }: Session, batch: Batch): Promise<Acknowledgement> {
  const body = Buffer.from(JSON.stringify(batch))
  const request = { method: 'POST', url: `${url}/batches`, body, timeoutMs: TIMEOUT_MS, mostBytes: 10_000 } as const
  const json = jsonOf(await transport.request(request))
  const { data } = acknowledgementSchema.safeParse(json)
  if (data && isAcknowledged(data, key)) return data
  const { code, message } = refusalIn(json, batch) ?? {
    code: 'not-signed',
    message: 'the answer is no signed acknowledgement',
  }
  throw verificationError(code, message)
}
