/** The records of the four kinds of list. None names a person. */
import type { Hex } from 'viem'
import { buildList, type List, type ListFormat } from './list.ts'

export interface Member {
  /** Her salted `Recipient.id`. */
  member: Hex
  /** Her sum insured, or her weight in a list. */
  assets: bigint
}

export interface NewLine {
  member: Hex
  /** The `id` of the origin whose money it pays. */
  origin: Hex
  payee: Hex
  assets: bigint
  /** In the smallest unit of the currency. */
  amount: bigint
  /** Of the offer's published rate; 0 for the day's rate. */
  reference: number
  /** The order ID of a returned line, or zero. */
  replaces: Hex
}

export interface Line extends NewLine {
  /** Tells equal payments to one person apart, which would otherwise share an order ID. */
  repeat: number
}

export const lineStates = ['open', 'paid', 'returned'] as const
export type LineState = (typeof lineStates)[number]

export const MEMBERS: ListFormat<Member> = {
  name: 'members',
  kind: 1,
  recordBytes: 48,
  write: (to, { member, assets }) => to.putHex(member).putUint128(assets),
  read: (from, number) => ({ number, member: from.hash(), assets: from.uint128() }),
}

export const LINES: ListFormat<Line> = {
  name: 'lines',
  kind: 2,
  recordBytes: 164,
  write(to, line) {
    to.putHex(line.origin).putHex(line.member).putHex(line.payee).putHex(line.replaces)
    to.putNumber(line.reference, 3).putNumber(line.repeat, 1).putUint128(line.amount).putUint128(line.assets)
  },
  read: (from, number) => ({
    number,
    origin: from.hash(),
    member: from.hash(),
    payee: from.hash(),
    replaces: from.hash(),
    reference: from.number(3),
    repeat: from.number(1),
    amount: from.uint128(),
    assets: from.uint128(),
  }),
}

export const RETURNS: ListFormat<{ line: number; assets: bigint }> = {
  name: 'returns',
  kind: 3,
  recordBytes: 20,
  write: (to, { line, assets }) => to.putNumber(line, 4).putUint128(assets),
  read: (from, number) => ({ number, line: from.number(4), assets: from.uint128() }),
}

/** One record for each line. `code` is a place in `lineStates`. */
export const STATES: ListFormat<{ code: number; paidAssets: bigint }> = {
  name: 'states',
  kind: 4,
  recordBytes: 17,
  write: (to, { code, paidAssets }) => to.putNumber(code, 1).putUint128(paidAssets),
  read: (from, number) => ({ number, code: from.number(1), paidAssets: from.uint128() }),
}

/** @param salt tells two batches with the same members apart */
export const buildMembers = (salt: Hex, members: Iterable<Member>): List => buildList(MEMBERS, salt, members)

/** The same lines give the same list, in any order and however often they are named. */
export function buildReturns(runId: Hex, lines: Iterable<{ number: number; assets: bigint }>): List {
  const records = new Map(Array.from(lines, ({ number, assets }) => [number, { line: number, assets }]))
  const sorted = [...records.values()].sort((a, b) => a.line - b.line)
  return buildList(RETURNS, runId, sorted)
}

/** @param lines all of the run, in its order */
export function buildStates(runId: Hex, lines: Iterable<{ state: LineState; assets: bigint }>): List {
  function* records() {
    for (const { state, assets } of lines)
      yield { code: lineStates.indexOf(state), paidAssets: state === 'paid' ? assets : 0n }
  }
  return buildList(STATES, runId, records())
}
