import { csvText } from '@nexus/kit/csv'
import { html } from '@nexus/kit/markup'
import { countLog, type Entry, KINDS, type Kind, listLoggedPeople, readLog } from '../access-log.ts'
import { button } from '../forms.ts'
import { LOG_READERS } from '../layout.ts'
import {
  actions,
  badge,
  capital,
  card,
  linkButton,
  moment,
  PAGE_ROWS,
  paginate,
  type Tone,
  table,
  text,
} from '../parts.ts'
import type { Routes, Visit } from '../routes.ts'

const TONES: Readonly<Record<Kind, Tone>> = {
  saw: 'plain',
  downloaded: 'warm',
  changed: 'good',
  team: 'warm',
  denied: 'bad',
}

const readFilter = ({ query }: Visit) => ({ who: query.get('who') ?? '', kind: query.get('kind') ?? '' })

export function addLog(routes: Routes): void {
  routes.get('/log', LOG_READERS, visit => {
    const { store, query, forms, log } = visit
    log('saw', 'saw the access log')
    const filter = readFilter(visit)
    const { offset, links } = paginate('/log', query, countLog(store, filter))
    const names = listLoggedPeople(store).map(name => [name, name] as const)
    const kinds = KINDS.map(kind => [kind, capital(kind)] as const)
    const entries = table<Entry>(
      'Access log',
      [
        { title: 'Who', kind: 'lead', cell: ({ who, role }) => html`${text(who)} <small>${role}</small>` },
        { title: 'What', kind: 'wide', cell: ({ what }) => text(capital(what)) },
        { title: 'When', cell: ({ at }) => html`<span class="number">${moment(at)}</span>` },
        { title: 'Kind', kind: 'side', cell: ({ kind }) => badge(kind, TONES[kind]) },
      ],
      readLog(store, filter, PAGE_ROWS, offset),
    )
    return {
      title: 'Access log',
      section: '/log',
      content: [
        html`<form class="inline" action="/log">${forms.select('who', 'Person', [['', 'Everybody'], ...names], { value: filter.who })}${forms.select('kind', 'Kind', [['', 'Everything'], ...kinds], { value: filter.kind })}${button('Filter')}</form>`,
        card('Newest first', [entries, links]),
        actions(linkButton(`/log.csv?${new URLSearchParams(filter)}`, 'Download as a table')),
      ],
    }
  })
  routes.get('/log.csv', LOG_READERS, visit => {
    visit.log('downloaded', 'downloaded the access log')
    const filter = readFilter(visit)
    const entries = readLog(visit.store, filter, countLog(visit.store, filter))
    const rows = entries.map(({ at, who, role, kind, what }) => [at, who, role, kind, what])
    return { name: 'access-log.csv', body: csvText([['When', 'Who', 'Role', 'Kind', 'What'], ...rows]) }
  })
}
