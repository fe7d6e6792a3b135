import { designText } from '@nexus/cover/design/write'
import { readResultsPlan } from '@nexus/cover/plan/results/read'
import { createResultsPlan, readSitesTable } from '@nexus/cover/plan/results/template'
import { resultsPlanText } from '@nexus/cover/plan/results/words'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { writeFileDurably } from '@nexus/kit/durable'
import { printable } from '@nexus/kit/printable'
import { encodingOption } from '../../shared/encoding.ts'
import { type Input, optional } from '../../shared/fields.ts'
import { readBytes } from '../../shared/files.ts'
import { emit } from '../../shared/output.ts'
import { terminalQuestions } from '../../shared/questions.ts'

export const resultsOptions = {
  payee: optional('address', 'for results: the account that is paid for each site that names no other'),
  sites: optional('file', 'for results: table with the columns name and site, and maybe payee, pays and rated'),
  from: optional('date', 'for results: first day of the first quarter'),
  pays: optional('formula', 'for results: "150 nxUSD from 96 %", or "0.25 nxUSD per kWh up to 12000 kWh"'),
  ...encodingOption,
}

type Given = Input<typeof resultsOptions> & { name?: string; place?: string; json?: true }

export async function newResultsPlan(file: string, given: Given): Promise<void> {
  const questions = terminalQuestions(process.stdin, process.stderr)
  try {
    const ask = (name: Exclude<keyof Given, 'json' | 'encoding'>, text: string) =>
      questions.ask(given[name], { flag: `--${name}`, text, read: answer => answer })
    const name = await ask('name', 'What is the plan called?')
    const place = await ask('place', 'Where are the sites?')
    const { sites, warnings } = await readSites(
      await ask('sites', 'Which file has the table of sites?'),
      given.encoding,
    )
    const plan = createResultsPlan(loadCatalogue(), {
      name,
      place,
      ...(sites.some(({ payee }) => !payee) && {
        payee: await ask('payee', 'Which account is paid for the sites without a payee?'),
      }),
      sites,
      from: await ask('from', 'On which day does the first quarter begin, such as 2027-01-01?'),
      pays: await ask('pays', 'What does a site earn in a quarter, such as "150 nxUSD from 96 %"?'),
    })
    const written = designText(plan)
    const read = readResultsPlan(written, `${file} is not written`)
    await writeFileDurably(file, new TextEncoder().encode(written))
    const next = `Written to ${file}. Change it as you need, and check its sites: nexus plan check ${file}`
    emit(given.json === true, { file, plan, warnings }, () =>
      [...resultsPlanText(read), ...warnings.map(text => `Warning: ${text}`), '', next].map(printable).join('\n'),
    )
  } finally {
    questions.close()
  }
}

async function readSites(file: string, encoding: string | undefined) {
  const bytes = await readBytes(file)
  try {
    const warnings: string[] = []
    const sites = readSitesTable(bytes, encoding, column =>
      warnings.push(`${file}: the column "${column}" is ignored. Only a column "payee" says who is paid`),
    )
    return { sites, warnings }
  } catch (error) {
    throw refusalAsInputError(error, { file })
  }
}
