import type { Login, Paging, Service } from './service.ts'

export type LoginScheme = Pick<Login, 'in' | 'name'> & { prefix?: string | undefined }

/** How a service is asked. They come from its description, or from an operator's configuration. */
export interface FetchRules {
  /** For the whole host. Default: one. */
  requestsPerSecond?: number | undefined
  /** The only other origins to which it may redirect; `*.` stands for any subdomain. Default: any public one with TLS. */
  redirectsTo?: readonly string[] | undefined
  /** Default: a bearer token. */
  login?: LoginScheme | undefined
  /** For pages of another kind than those that paging.ts recognises. */
  paging?: Paging | undefined
  /** The service forgets older values. Null: it keeps all. */
  retentionDays?: number | null | undefined
}

export function rulesOf(service: Service | undefined): FetchRules {
  if (service === undefined) return {}
  const { rateLimit, redirectsTo, login, paging, retentionDays } = service
  return {
    requestsPerSecond: rateLimit.requests / rateLimit.seconds,
    redirectsTo,
    login: login ?? undefined,
    paging: paging ?? undefined,
    retentionDays,
  }
}
