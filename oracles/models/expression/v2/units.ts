/** The units of terms, and exact conversion. */
import { ratio, type Unit, unitNamed } from '../../../shared/guards/units.ts'
import type { Type } from '../check.ts'
import { add, type Exact, fraction, multiply, parseExact, subtract } from '../exact.ts'
import { argument, type Call, listNodes, type Node } from '../syntax.ts'
import { unitName } from '../variables.ts'
import { periodSeconds } from './calendars.ts'

export type Powers = Type['powers']

export const NO_UNIT: Powers = new Map()

export function readUnit(text: string): Powers {
  const name = Number.isNaN(periodSeconds(text)) ? unitName(text) : `${text}s`
  return name === '' ? NO_UNIT : new Map([[name, 1]])
}

export const formatUnit = (powers: Powers): string =>
  [...(powers ?? [])]
    .flatMap(([name, power]) => (power === 0 ? [] : [power === 1 ? name : `${name}^${power}`]))
    .sort()
    .join('·')

/** Whether it is a physical unit or a period. A rate such as mm/day only describes an amount. */
export const isKnownUnit = (name: string): boolean =>
  unitNamed(name)?.per === null || periodSeconds(name.slice(0, -1)) > 0

export function multiplyUnits(a: Powers, b: Powers, sign: number): Powers {
  if (b === null) return a
  const product = new Map(a)
  for (const [name, power] of b) product.set(name, (product.get(name) ?? 0) + sign * power)
  return product
}

/** Whether a product divides by normals that state no unit: by a list, or by a number on the way to per cent. */
export function isRatio(product: Call, powersOf: (node: Node) => Powers): boolean {
  const [factors, divisors]: [Node[], Node[]] = [[], []]
  function collect(node: Node): void {
    const isOwn = node === product || node.label === undefined
    if (isOwn && node.kind === 'call' && node.name === '*') node.args.forEach(collect)
    else if (isOwn && node.kind === 'call' && node.name === '/') {
      collect(argument(node, 0))
      divisors.push(argument(node, 1))
    } else factors.push(node)
  }
  collect(product)
  const isBare = (node: Node) => powersOf(node) === null
  // The unit of a ratio is unknown, so that of its multiples is too.
  const hasLostUnit = (node: Node) =>
    node.kind === 'call' && ['*', '/'].includes(node.name) && isBare(node) && !node.args.every(isBare)
  if (product.args.some(arg => isBare(arg) && listNodes(arg).some(hasLostUnit))) return true
  const last = argument(product, 1)
  if (product.name === '/' && isBare(last) && listNodes(last).some(({ kind }) => kind === 'list')) return true
  const hasHundred = factors.some(node => node.kind === 'number' && Number(node.text) === 100 && isBare(node))
  return hasHundred && divisors.some(isBare) && [...factors, ...divisors].filter(node => !isBare(node)).length === 1
}

/** A value in another unit of its dimension, without rounding. */
export function convertExact(x: Exact, from: Unit, to: Unit): Exact {
  const { n, d } = ratio(from, to)
  return subtract(multiply(add(x, parseExact(from.offset)), fraction(n, d)), parseExact(to.offset))
}
