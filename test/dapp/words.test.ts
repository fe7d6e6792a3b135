import { globSync } from 'node:fs'
import path from 'node:path'
import { expect } from 'chai'

const SOURCES = path.join(import.meta.dirname, '../../dapp/src')

const placesIn = (text: string) => [...text.matchAll(/\{\w+\}/g)].map(([place]) => place).sort()
const placesOf = (messages: Record<string, string>) =>
  Object.fromEntries(Object.entries(messages).map(([key, text]) => [key, placesIn(text)]))

describe('the texts of the web pages', () => {
  const folders = globSync('**/en.ts', { cwd: SOURCES }).map(path.dirname)
  const textsOf = async (folder: string, language: string) =>
    (await import(path.join(SOURCES, folder, `${language}.ts`)))[language]

  it('are in folders with a file for each language', () => {
    expect(folders).to.include.members(['words', 'words/money', 'pools/words'])
  })

  for (const folder of folders)
    for (const language of ['ar', 'es', 'fr', 'sw'])
      it(`say as much in "${language}" as in English: ${folder}`, async () => {
        expect(placesOf(await textsOf(folder, language))).to.deep.equal(placesOf(await textsOf(folder, 'en')))
      })
})
