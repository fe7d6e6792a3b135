/** A broker, controller, server or folder from which the gateway fetches readings. */
export interface LinkState {
  kind: 'mqtt' | 'modbus' | 'opcua' | 'files'
  name: string
  isConnected: boolean
  /** Why its last attempt failed. Null also while the first one lasts. */
  problem: string | null
}

/** Called after each attempt: with undefined if it worked. */
export type ReportLink = (problem: string | undefined) => void

export interface Links {
  add(kind: LinkState['kind'], name: string): ReportLink
  list(): readonly LinkState[]
}

export function createLinks(): Links {
  const links: LinkState[] = []
  return {
    list: () => links,
    add(kind, name) {
      const link: LinkState = { kind, name, isConnected: false, problem: null }
      links.push(link)
      return problem => {
        link.isConnected = problem === undefined
        link.problem = problem ?? null
      }
    },
  }
}
