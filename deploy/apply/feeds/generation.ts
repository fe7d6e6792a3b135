/** Which generation of contracts measures repeating feeds, and which publishes them. */
import { generationOf } from '@nexus/chain/generations'
import type { World } from '../world.ts'

/** New evidence would keep a retired committee at work for ever. */
export const isRetired = ({ file, manifest }: World): boolean =>
  Boolean(file.generations?.[generationOf(manifest)]?.retired)

/** All generations share the site, which has the feeds of the newest. */
export const writesSite = ({ hasNode, manifest, newest = manifest }: World): boolean =>
  hasNode && generationOf(manifest) === generationOf(newest)
