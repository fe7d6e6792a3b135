import { excerpt, Refusal } from '../../shared/refusal.ts'
import type { Params } from '../../types.ts'
import { readSettings } from '../series/settings.ts'
import { ARITHMETICS, type Predictor, predict, type Tree } from './predict.ts'

/** A feed is published in one transaction, and nodes relay none above 128 kB. */
const MAX_CHARACTERS = 100_000
const MAX_FEATURES = 64
const MAX_DEPTH = 32
const MAX_NUMBER = 1e15
/** Libraries add the terms of a regression in other orders. */
const TOLERANCE = 1e-9

const FIELDS = 'features trainedOn arithmetic intercept weights trees checks'.split(' ')
const FEATURE_FIELDS = 'variable days operation when by each minValues span rank maxMissing missingAs'.split(' ')

export interface Feature {
  /** Empty if the source has only one series. */
  variable: string
  /** Days of the window, from 1 and both included; null for all. */
  days: readonly [first: number, last: number] | null
  /** Parameters of the model `series`. */
  params: Params
}

export interface Coefficients extends Predictor {
  features: readonly Feature[]
  /** The years whose seasons were used for training, as the author states them. */
  trainedOn: readonly number[]
}

const refuse = (problem: string) => new Refusal('bad-param', `coefficients: ${problem}`, { param: 'coefficients' })

/** Reads a trained model, and requires that it reproduces the predictions that its library stored. @throws Refusal */
export function readCoefficients(text: string): Coefficients {
  const json = readObject(parseJson(text), 'the file', FIELDS)
  const features = readList(json['features'], 'features', readFeature)
  if (features.length > MAX_FEATURES) throw refuse(`use at most ${MAX_FEATURES} features`)
  const readRow = (value: unknown, path: string) => {
    const row = readList(value, path, readNumber)
    if (row.length !== features.length) throw refuse(`${path} needs ${features.length} numbers, one for each feature`)
    return row
  }
  const { arithmetic, weights, trees } = json
  if (!isArithmetic(arithmetic)) throw refuse(`arithmetic must be one of: ${Object.keys(ARITHMETICS).join(', ')}`)
  if ((weights === undefined) === (trees === undefined)) throw refuse('give either weights or trees')
  const model: Coefficients = {
    features,
    trainedOn: readList(json['trainedOn'], 'trainedOn', (year, path) => readInteger(year, path, 1800, 9999)),
    arithmetic,
    intercept: readNumber(json['intercept'], 'intercept'),
    weights: weights === undefined ? [] : readRow(weights, 'weights'),
    trees: trees === undefined ? [] : readList(trees, 'trees', (tree, path) => readTree(tree, path, features.length)),
  }
  readList(json['checks'], 'checks', (value, path) => {
    const check = readObject(value, path, ['features', 'prediction'])
    const expected = readNumber(check['prediction'], `${path}.prediction`)
    const found = predict(model, readRow(check['features'], `${path}.features`))
    if (Math.abs(found - expected) > TOLERANCE * Math.max(1, Math.abs(expected)))
      throw refuse(`${path} gives ${found}, and the training library gave ${expected}: export the model again`)
  })
  return model
}

const isArithmetic = (value: unknown): value is Predictor['arithmetic'] =>
  typeof value === 'string' && Object.hasOwn(ARITHMETICS, value)

function parseJson(text: string): unknown {
  if (text.length > MAX_CHARACTERS)
    throw refuse(`the maximum is ${MAX_CHARACTERS} characters: use fewer or smaller trees`)
  try {
    return JSON.parse(text.trim())
  } catch {
    throw refuse(`"${excerpt(text)}" is not JSON: give the content of the exported file`)
  }
}

function readObject(value: unknown, path: string, fields: readonly string[]): Record<string, unknown> {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) throw refuse(`${path} must be an object`)
  const unknown = Object.keys(value).find(name => !fields.includes(name))
  if (unknown === undefined) return { ...value }
  throw refuse(`${path} has the unknown field "${excerpt(unknown)}"; use one of: ${fields.join(', ')}`)
}

function readList<T>(value: unknown, path: string, readItem: (item: unknown, path: string) => T): T[] {
  if (!Array.isArray(value) || value.length === 0) throw refuse(`${path} must be a list that is not empty`)
  return value.map((item, n) => readItem(item, `${path}[${n}]`))
}

function readNumber(value: unknown, path: string): number {
  if (typeof value === 'number' && Math.abs(value) <= MAX_NUMBER) return value
  throw refuse(`${path} must be a number from -1e15 to 1e15`)
}

function readInteger(value: unknown, path: string, min: number, max: number): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max) return value
  throw refuse(`${path} must be a whole number from ${min} to ${max}`)
}

function readTree(value: unknown, path: string, featureCount: number, depth = 0): Tree {
  if (!Array.isArray(value)) return readNumber(value, `a leaf of ${path}`)
  if (value.length !== 4) throw refuse(`a split of ${path} must be [feature, threshold, left, right]`)
  if (depth === MAX_DEPTH) throw refuse(`${path} is deeper than ${MAX_DEPTH}`)
  return [
    readInteger(value[0], `a feature of ${path}`, 0, featureCount - 1),
    readNumber(value[1], `a threshold of ${path}`),
    readTree(value[2], path, featureCount, depth + 1),
    readTree(value[3], path, featureCount, depth + 1),
  ]
}

function readFeature(value: unknown, path: string): Feature {
  const fields = Object.entries(readObject(value, path, FEATURE_FIELDS)).map(([name, field]) => {
    if (typeof field === 'string' || typeof field === 'number') return [name, `${field}`] as const
    throw refuse(`${path}.${name} must be text or a number`)
  })
  const { variable = '', days, ...params } = Object.fromEntries(fields)
  try {
    readSettings(params)
  } catch (error) {
    throw error instanceof Refusal ? refuse(`${path}: ${error.message}`) : error
  }
  if (days === undefined) return { variable, days: null, params }
  const [, first = 0, last = 0] = /^(\d{1,3})\.\.(\d{1,3})$/.exec(days)?.map(Number) ?? []
  if (first < 1 || last < first) throw refuse(`${path}.days must be such as 1..30, for the first 30 days of the season`)
  return { variable, days: [first, last], params }
}
