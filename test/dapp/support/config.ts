import type { BrowserContext } from 'playwright-core'

/**
 * Changes fields of the `nexus.json` that pages read. It uses no route: with one, the browser's cache is off, and each of a page's
 * hundreds of requests waits for this process.
 */
export async function changeConfig(context: BrowserContext, changes: object): Promise<void> {
  await context.addInitScript(`{
    const fetchAsItIs = window.fetch
    window.fetch = async (...asked) => {
      const response = await fetchAsItIs(...asked)
      return asked[0] === 'nexus.json' ? Response.json({ ...(await response.json()), ...${JSON.stringify(changes)} }) : response
    }
  }`)
}
