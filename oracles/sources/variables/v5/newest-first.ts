/** The option `newestFirst` of the reader `series`: an answer's first pages are enough, if they show that all later ones are older. */
import { spanOf } from '../../../models/series/periods.ts'
import { partsOf } from '../../../shared/parts.ts'
import { Refusal } from '../../../shared/refusal.ts'
import type { Dataset, Params } from '../../../types.ts'
import type { Part } from '../../series/v3/merge.ts'
import { findInputPart } from '../names.ts'
import { parse as parseFourth } from '../v4/parse.ts'
import { listDescending, showsGaps } from './page-order.ts'

type Input = ReturnType<typeof parseFourth> & { isNewestFirst?: true }

const PAGE_NUMBER = /\.page-(\d+)/

/** Reads one input as version 3.0.0 does, and notes the option. @throws Refusal */
export function parsePage(bytes: Uint8Array, all: Params, name: string): Input {
  const part = findInputPart(name)
  const { newestFirst, reader, step, absent } = partsOf(all).get(part) ?? {}
  if (newestFirst === undefined || reader !== 'series') return parseFourth(bytes, all, name)
  const details = { param: 'newestFirst' }
  if (!['true', 'false'].includes(`${newestFirst}`))
    throw new Refusal('bad-param', 'newestFirst must be true or false', details)
  const { [`${part}.newestFirst`]: _, ...options } = all
  const input = parseFourth(bytes, options, name)
  if (`${newestFirst}` === 'false') return input
  if (!showsGaps({ step: step ?? '', absent: absent ?? '' }))
    throw new Refusal('bad-param', 'newestFirst needs a row for each period, so that a missing row shows', details)
  return { ...input, isNewestFirst: true }
}

/**
 * Makes a whole answer of the first pages of one. It holds only what is newer than their oldest row, because the next page can have more
 * of that time. Pages that are out of order, or not numbered from 1, stay as they are, and are then refused as a part of the data.
 */
export function closeAnswers(datasets: readonly Dataset[]): readonly Dataset[] {
  const inputs = datasets as readonly Input[] // they come from `parse`
  const answers = new Map<string, Input[]>()
  for (const input of inputs) {
    if (!input.isNewestFirst || input.read instanceof Refusal) continue
    const key = pageIn(input).part?.name.replace(PAGE_NUMBER, '')
    if (key !== undefined) answers.set(key, [...(answers.get(key) ?? []), input])
  }
  const closed = new Map([...answers.values()].flatMap(closeAnswer))
  return inputs.map(input => closed.get(input) ?? input)
}

const pageIn = ({ read }: Input) => read as Part // of the reader `series`, and not refused

function closeAnswer(inputs: readonly Input[]): [Input, Input][] {
  const pages = inputs.map(pageIn)
  const count = pages.reduce((sum, { part }) => sum + part.page.count, 0)
  const isCut = pages.at(-1)?.part.page.next !== null || pages.some(({ part }) => (part.page.total ?? 0) > count)
  const isFromFirst = pages.every(({ part }, n) => Number(PAGE_NUMBER.exec(part.name)?.[1]) === n + 1)
  const oldest = listDescending(pages)?.at(-1)?.oldest
  if (!isCut || !isFromFirst || oldest === undefined) return []
  return inputs.map(input => {
    const { part, ...page } = pageIn(input)
    const observations = page.observations.filter(({ time }) => spanOf(time).from > oldest)
    const read: Part = { ...page, observations, part: { ...part, page: { ...part.page, next: null, total: null } } }
    return [input, { ...input, observations, read }]
  })
}
