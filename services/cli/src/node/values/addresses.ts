/** Where services listen in a cluster, and how they find each other there. */
import type { Settings } from '@nexus/runtime/backup/named-files'

export interface Address {
  /** Of the Kubernetes Service. */
  host: string
  port: number
}

/** As the chart names it. */
export const resourceName = (service: string): string => `nexus-${service}`

/** A process without privileges cannot listen below 1024. The chart has the same rule. */
export const containerPort = (port: number): number => (port < 1_024 ? port + 8_000 : port)

const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])$/

/** A dataset's `url` is part of the evidence, and strangers read the public store. */
const UNCHANGED = /^(sources\..+\.url|(lists\.)?publish\.publicUrl)$/

/**
 * Points URLs of this machine to the services that listened there.
 * @returns the settings with other such URLs, which no pod can reach
 */
export function redirectUrls(settings: object, services: readonly Address[], above = ''): string[] {
  return Object.entries(settings).flatMap(([key, value]) => {
    const setting = `${above}${key}`
    if (typeof value === 'object' && value !== null) return redirectUrls(value, services, `${setting}.`)
    const url = typeof value === 'string' ? URL.parse(value) : null
    if (!url || !LOOPBACK.test(url.hostname) || UNCHANGED.test(setting)) return []
    const port = Number(url.port || (url.protocol === 'https:' ? 443 : 80))
    const service = services.find(one => one.port === port)
    if (!service) return [setting]
    url.hostname = service.host
    Object.assign(settings as Settings, { [key]: url.href }) // any object has settings
    return []
  })
}
