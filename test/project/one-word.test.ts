import { globSync, readFileSync } from 'node:fs'
import { expect } from 'chai'
import type { Command } from 'commander'
import { commands } from '../../services/cli/src/commands.ts'
import { messageFolders, readDeclaredTexts, readMessages } from '../dapp/support/messages.ts'

/** Each rival of a word of the glossary's first table. A gauge's readings and an operator's institution are other things. */
const RIVALS = {
  evidence:
    /\bAEPs?\b|\b(false|disputed|void|upheld|final) (readings?|measurements?)\b|\b(disputes?|voids?|uphold) (a|the|this) (reading|measurement)\b/i,
  seats: /\bthe (governing )?institutions\b(?! that)|\b(consent|decisions?) of the NVM\b|\bNVM['’]s consent\b/i,
  complaint: /\bgrievances?\b/i,
  seller: /\b(pool['’]s|pools['’]|its|whose) managers?\b|\bmanager of (a|the|this|that) pool\b/i,
  donation: /\bgifts?\b/i,
  listed: /\bguaranteed? (a |the |that )?pools?\b|\bpool guarantee\b/i,
}
/** Where an English text has the word, its translation has the stem of that language's word. */
const TRANSLATED = [
  { en: /evidence/i, es: /prueba/i, fr: /preuve/i, sw: /ushahidi/i, ar: /دليل|أدل/ },
  { en: /\bseats?\b/i, es: /puesto/i, fr: /siège/i, sw: /[kv]iti\b/i, ar: /مقعد|مقاعد/ },
  { en: /complaint/i, es: /reclamaci/i, fr: /plainte/i, sw: /lalamik/i, ar: /شكو|شكاو/ },
  { en: /seller/i, es: /vendedor/i, fr: /vendeur/i, sw: /uuzaji|wauzaji/i, ar: /بائع/ },
  { en: /donation/i, es: /donaci/i, fr: /\bdons?\b/i, sw: /chango/i, ar: /تبرّ?ع/ },
  {
    en: /pool (is|was|must have been) (not |already )?listed|list(ed)? for compensation/i,
    es: /inscri/i,
    fr: /inscri/i,
    sw: /orodhesh/i,
    ar: /درا?ج/,
  },
]
/** A translation has one of these words only where the English text has it too. */
const TRANSLATED_RIVALS = [
  { en: /institution/i, es: /instituci/i, fr: /institution/i, sw: /taasisi/i, ar: /مؤسس/ },
  { en: /NVM/, es: /NVM/, fr: /NVM/, sw: /NVM/, ar: /NVM/ },
  { en: /insurer/i, es: /aseguradora?\b/i, fr: /assureur/i, sw: /kampuni ya bima|mtoa bima/i, ar: /شركة (ال)?تأمين/ },
  // These words also mean a value or an index, so they are rivals only in a text about evidence.
  {
    en: /measur|^(?!.*evidence)/is,
    es: /medici[oó]n/i,
    fr: /\bmesures?(?![\wé])/i,
    sw: /[kv]ipimo/i,
    ar: /قياس/,
  },
]
const LANGUAGES = ['es', 'fr', 'sw', 'ar'] as const
type Language = (typeof LANGUAGES)[number]

/** Names in code, addresses of links, placeholders and options are not prose. */
const NAMES = /```[\s\S]*?```|`[^`]*`|\]\([^)]*\)|\{\w+[,}]|--[a-z-]+|\baep:|policy, aep/g
/** The glossary gives the other words, records keep those of their time, and a clause has the words that its hash fixes. */
const EXEMPT = /glossary|gas\.md|docs\/(released|adr)\/|invariants|where\.md|\/legacy\/|\/clauses\//

/** A gift to the commons is a kind of their income, and no project's. */
const COMMONS_GIFT = /^.*(commons|Kind of income).*$/gim

const proseOf = (text: string) =>
  text
    .replace(COMMONS_GIFT, line => line.replaceAll('gift', ''))
    .replace(NAMES, name => (name.startsWith('`nexus ') ? name : ' '))

function findRivals(texts: Iterable<[string, string]>): string[] {
  return [...texts].flatMap(([place, text]) =>
    Object.entries(RIVALS).flatMap(([word, rival]) =>
      [...proseOf(text).matchAll(new RegExp(rival, 'gi'))].map(([found]) => `${place}: "${found}": say ${word}`),
    ),
  )
}
const readAll = (...patterns: string[]) =>
  globSync(patterns)
    .filter(file => !EXEMPT.test(file))
    .map((file): [string, string] => [file, readFileSync(file, 'utf8')])

/** Says which words of a translation differ from those that its English text asks for. */
function findOtherWords(language: Language, english: string, translation: string): string[] {
  const [en = '', text = ''] = [english, translation].map(one => one.replace(/\{\w+[,}]|nexus \w+/g, ' '))
  return [
    ...TRANSLATED.filter(word => word.en.test(en) && !word[language].test(text)).map(word => `lacks ${word[language]}`),
    ...TRANSLATED_RIVALS.filter(word => word[language].test(text) && !word.en.test(en)).map(
      word => `has ${word[language]}`,
    ),
  ]
}

const helpOf = (command: Command, name: string): [string, string][] => [
  [
    name,
    [command, ...command.options, ...command.registeredArguments]
      .map(one => (typeof one.description === 'string' ? one.description : one.description()))
      .join('\n'),
  ],
  ...command.commands.flatMap(inner => helpOf(inner, `${name} ${inner.name()}`)),
]

describe('one word for each thing', () => {
  it('is missed in a sentence, but not in a name of the code', () => {
    expect(findRivals([['page', 'A false reading costs gifts.']])).to.have.length(2)
    expect(findRivals([['page', 'Set `gifts` to {gift}. A gauge signs its readings.']])).to.deep.equal([])
  })

  it('is used in the English texts of the app', () => {
    const texts = readAll('dapp/src/**/en.json').map(([file, json]): [string, string] => [
      file,
      Object.values(JSON.parse(json)).join('\n'),
    ])
    expect(texts).to.have.length.above(30)
    expect(findRivals(texts)).to.deep.equal([])
  })

  it('is missed in a translation, unless English has the other word too', () => {
    expect(findOtherWords('es', 'The seats void evidence.', 'Las instituciones anulan la medición.')).to.have.length(4)
    expect(findOtherWords('es', 'An institution has a seat.', 'Una institución tiene un puesto.')).to.deep.equal([])
  })

  it('is used in the translations of the app', async () => {
    const folders = [
      ...messageFolders.map(folder => [folder, readMessages(folder, 'en')] as const),
      ...[...(await readDeclaredTexts())].map(([area, texts]) => [`actions/words/${area}`, texts] as const),
    ]
    const found = folders.flatMap(([folder, english]) =>
      LANGUAGES.flatMap(language =>
        Object.entries(readMessages(folder, language)).flatMap(([key, text]) =>
          findOtherWords(language, `${english[key]}`, text).map(
            fault => `${folder}/${language}.json: "${key}" ${fault}`,
          ),
        ),
      ),
    )
    expect(found).to.deep.equal([])
  })

  it('is used in the help of the commands', async () => {
    const texts: [string, string][] = []
    for (const { job, summary, load } of Object.values(commands)) {
      if (job === 'legacy') continue
      const group = (await load()).command()
      texts.push([group.name(), summary], ...helpOf(group, group.name()))
    }
    expect(findRivals(texts)).to.deep.equal([])
  })

  it('has one row in the glossary', () => {
    const rows = readFileSync('docs/reference/glossary.md', 'utf8').match(/^\| \*\*.*?\*\* \|/gm) ?? []
    const terms = rows.flatMap(row => row.match(/(?<=\*\*)\w[^*]*(?=\*\*)/g) ?? []).map(one => one.replace(/s$/, ''))
    expect(terms).to.have.length.above(100)
    expect(terms.filter((term, n) => terms.indexOf(term) !== n)).to.deep.equal([])
  })

  it('is used in the manual', () => {
    expect(findRivals(readAll('README.md', 'docs/**/*.md', 'examples/*/README.md'))).to.deep.equal([])
  })
})
