import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import type { BacktestResult } from '@nexus/cover/backtest/run'
import type { Study } from '@nexus/cover/backtest/study'
import { inputError } from '@nexus/kit/errors'
import { writeBytes } from '../../shared/files.ts'
import type { PriceInput } from './options.ts'

type Options = Pick<PriceInput, 'workbook' | 'place' | 'overwrite'>

/** Checks the options before a back-test, which can take long. @returns a function that writes the workbook, and lists what it wrote */
export async function prepareWorkbook(study: Study, { workbook: file, place, overwrite }: Options) {
  if (file === undefined) {
    if (place !== undefined)
      throw inputError('usage', '--place has no effect without --workbook: add it, or leave --place out')
    return async (): Promise<string[]> => []
  }
  if (resolve(file) === resolve(study.file))
    throw inputError('usage', `${file} has the measurements: choose another name for --workbook`)
  // Somebody may have worked in it.
  if (!overwrite && existsSync(file))
    throw inputError('file-exists', `${file} already exists: choose another name, or replace it with --overwrite`, {
      file,
    })
  const { choosePlace } = await import('@nexus/cover/workbook/place')
  if (study.design.places.length > 0) choosePlace(study.design.places, place)
  return async (result: BacktestResult): Promise<string[]> => {
    const { designWorkbook } = await import('@nexus/cover/workbook/design')
    await writeBytes(file, await designWorkbook(study, result, place))
    return [file]
  }
}
