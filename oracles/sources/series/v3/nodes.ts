import { NumberText, plainDecimal } from '../../usgs-geojson/number.ts'
import type { Node } from '../../usgs-geojson/v2/json.ts'

export const isObject = (node: Node | undefined): node is { readonly [key: string]: Node } =>
  typeof node === 'object' && node !== null && !Array.isArray(node) && !(node instanceof NumberText)

export const isList = (node: Node | undefined): node is readonly Node[] => Array.isArray(node)

/** A path such as `properties.place.name`, or `0.value` in lists. Its last key may have points, as `pm2.5` has. */
export function nodeAt(node: Node | undefined, path: string): Node | undefined {
  if (path === '' || node === undefined) return node
  if (isObject(node) && Object.hasOwn(node, path)) return node[path]
  const point = path.indexOf('.')
  const [key, rest] = point < 0 ? [path, ''] : [path.slice(0, point), path.slice(point + 1)]
  if (isList(node)) return /^\d{1,6}$/.test(key) ? nodeAt(node[Number(key)], rest) : undefined
  return isObject(node) && Object.hasOwn(node, key) ? nodeAt(node[key], rest) : undefined
}

/** Empty for JSON's null; null for a list, an object, and what is not there. */
export function textAt(parent: Node | undefined, path: string): string | null {
  const node = nodeAt(parent, path)
  if (node === undefined) return null
  if (node === null) return ''
  // a fill value such as 1e20 keeps its text, so that missing= can name it
  if (node instanceof NumberText) return /e[+-]?0?(?:1[6-9]|[2-9]\d)$/i.test(node.text) ? node.text : plainDecimal(node)
  return typeof node === 'object' ? null : String(node).trim()
}

export function listAt(parent: Node | undefined, path: string): readonly Node[] {
  const node = nodeAt(parent, path)
  return isList(node) ? node : []
}
