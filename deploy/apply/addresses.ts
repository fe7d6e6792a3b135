import { isIP } from 'node:net'
import { isDevelopmentChain } from '@nexus/runtime/chain/profiles'

export interface Listen {
  host: string
  port: number
}

/** Ports of a node's services, counted from that of its status page. */
export const portOffsets = {
  relayers: 21,
  site: 10,
  keeper: 11,
  payments: 12,
  desk: 13,
  gasPayer: 14,
  observatories: 60,
  members: 80,
} as const

export const isLoopback = (url: string): boolean => /^(localhost|127(\.\d+){3}|\[::1\])$/.test(new URL(url).hostname)

/** A network for practice runs on a development chain, and only this machine can open its site. Nothing of value depends on it. */
export const isPractice = ({ chain, site }: { chain: { id: number }; site: { url: string } }): boolean =>
  isDevelopmentChain(chain.id) && isLoopback(site.url)

/** A trial has everybody on one machine, and no proxy. */
export const isTrial = (siteUrl: string): boolean => siteUrl.startsWith('http:') && isLoopback(siteUrl)

/** Listens on this machine only, if the URL leads nowhere else. */
export function listenFor(url: string): Listen {
  const { port, protocol } = new URL(url)
  return { host: isLoopback(url) ? '127.0.0.1' : '0.0.0.0', port: Number(port || (protocol === 'https:' ? 443 : 80)) }
}

/** The node serves plain HTTP. For an https URL it listens on this machine, behind a proxy with the certificate. */
export const listenForSite = (url: string, nodePort: number, offset: number = portOffsets.site): Listen =>
  url.startsWith('http:') ? listenFor(url) : { host: '127.0.0.1', port: nodePort + offset }

/**
 * The consent that services need for URLs of others which their operator has chosen. A public name with https gets none: its owner
 * could later point it into a private network.
 */
export const listConsent = (urls: readonly string[]): URL[] =>
  urls
    .map(url => new URL(url))
    .filter(({ protocol, hostname }) => protocol === 'http:' || isIP(hostname) || !hostname.includes('.'))

/** The command of a node that serves a folder. */
export const siteRole = (folder: string, { host, port }: Listen): string[] => [
  'node',
  'site',
  folder,
  '--listen',
  `${host}:${port}`,
]
