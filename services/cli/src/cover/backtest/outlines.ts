import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import type { Outlines } from '@nexus/cover/backtest/documents/map'

type Point = [number, number]

/** TopoJSON: each arc is a list of steps on a grid, and a ring names its arcs, `~n` for one that runs backwards. */
interface Topology {
  transform: { scale: Point; translate: Point }
  arcs: Point[][]
  objects: { land: { arcs: number[][][] } }
}

/** Coasts and borders at 1:110 million, from Natural Earth (public domain). */
export async function readOutlines(): Promise<Outlines> {
  const file = join(createRequire(import.meta.url).resolve('vega-datasets'), '../../data/world-110m.json')
  const { transform, arcs, objects }: Topology = JSON.parse(await readFile(file, 'utf8'))
  const { scale, translate } = transform
  const edges = arcs.map(steps => {
    let [x, y] = [0, 0]
    return steps.map(([right, up]): Point => {
      x += right
      y += up
      return [x * scale[0] + translate[0], y * scale[1] + translate[1]]
    })
  })
  const rings = objects.land.arcs
    .flat()
    .map(ring => ring.flatMap(arc => (arc < 0 ? edges[~arc]?.toReversed() : edges[arc]) ?? []))
  return { land: rings.map(unbroken), edges: edges.map(unbroken) }
}

/** Without jumps from 180° to −180°. */
function unbroken(line: readonly Point[]): Point[] {
  let last = line[0]?.[0] ?? 0
  return line.map(([longitude, latitude]) => {
    last = longitude - 360 * Math.round((longitude - last) / 360)
    return [last, latitude]
  })
}
