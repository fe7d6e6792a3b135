import http from 'node:http'

type Environment = Readonly<Record<string, string | undefined>>

const THIS_MACHINE = 'localhost,127.0.0.1,::1,[::1]'
let isProxied = false

/** A machine behind a proxy may resolve no outside name. */
export const usesProxy = (): boolean => isProxied

/**
 * Sends this process's HTTPS requests through `HTTPS_PROXY`, except to this machine and the hosts of `NO_PROXY`. Plain HTTP and the
 * operators' own transport stay direct: they connect the services of one network.
 * @returns why the proxy cannot be used, if so
 */
export function applyProxy(env: Environment): string | null {
  const given = env['https_proxy'] || env['HTTPS_PROXY']
  if (!given) return null
  isProxied = true
  if (env['NODE_USE_ENV_PROXY'] === '1') return null
  const proxy = given.includes('://') ? given : `http://${given}`
  // The value is not shown: it can hold a password.
  if (!/^https?:$/.test(URL.parse(proxy)?.protocol ?? ''))
    return 'expected an address such as http://proxy.example.org:3128'
  if (!('setGlobalProxyFromEnv' in http) || typeof http.setGlobalProxyFromEnv !== 'function')
    return 'with this version of Node, also set NODE_USE_ENV_PROXY=1'
  const direct = env['no_proxy'] || env['NO_PROXY']
  if (direct === '*') return null
  http.setGlobalProxyFromEnv({ https_proxy: proxy, no_proxy: direct ? `${direct},${THIS_MACHINE}` : THIS_MACHINE })
  return null
}
