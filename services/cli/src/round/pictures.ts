/** Projects' pictures: the options by which an application names one, and the command that copies them into a site. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { checkPicture, hashPicture } from '@nexus/funding/pictures/check'
import { copyOtherDossiers } from '@nexus/funding/pictures/dossiers'
import { onTheInternet } from '@nexus/funding/pictures/download'
import { type PictureOutcome, publishPictures } from '@nexus/funding/pictures/publish'
import { formatPictureLine, parsePictureUrl } from '@nexus/funding/pictures/reference'
import { readApplicants } from '@nexus/funding/review/decisions'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { keccak256 } from 'viem'
import { type Input, optional, optionalRepeated, required } from '../shared/fields.ts'
import { readBytes } from '../shared/files.ts'
import { type Row, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { roundAt } from './chain.ts'
import { EXAMPLE_ROUND, roundArgument } from './fields.ts'

export const pictureOptions = {
  picture: optional('url', 'With --name: the HTTPS address of a picture of the project'),
  pictureFile: optional('file', 'The same picture on this machine, for its hash: PNG, JPEG or WebP, at most 200 kB'),
}

/** The line of a dossier that names the picture, if one is given. @throws NexusError `usage`, `bad-picture` */
export async function readPictureLine({ picture, pictureFile }: Input<typeof pictureOptions>) {
  if (picture === undefined && pictureFile === undefined) return undefined
  if (picture === undefined || pictureFile === undefined)
    throw inputError('usage', 'a picture needs both --picture URL and --picture-file FILE')
  const url = parsePictureUrl(picture)
  if (!url)
    throw inputError('bad-picture', `invalid --picture "${picture}": expected an address that begins with https://`)
  return formatPictureLine({ url, sha256: checkPicture(pictureFile, await readBytes(pictureFile)).sha256 })
}

const describe = (one: PictureOutcome): Row[] => {
  if (one.status === 'none') return []
  return [[`project ${one.projectId}`, `${one.status}: ${one.status === 'failed' ? printable(one.problem) : one.file}`]]
}

export const pictures = query({
  description:
    "Fetch the pictures of a round's accepted projects, and the dossiers that lie on the web. Check them, and put them into the folder of your site. One that fails is named, and stops no other. Exit status 2 if it is that of an accepted project",
  example: `${EXAMPLE_ROUND} --site site`,
  args: { round: roundArgument },
  options: {
    site: required(
      'folder',
      "Folder of the web app, with its nexus.json. Files go into its folders 'pictures' and 'dossiers'",
    ),
    file: optionalRepeated('file', 'A picture or a dossier that a project has sent you, instead of fetching it'),
  },
  async read({ round, site, file = [] }, network) {
    if (!existsSync(path.join(site, 'nexus.json')))
      throw inputError('no-file', `${site} has no nexus.json: give the folder of the web app as --site`, { file: site })
    const { address, round: state } = await roundAt(network, round)
    const files = await Promise.all(file.map(name => readBytes(name)))
    const request = { site, round: address, projects: state.projects, files }
    const { unusedHashes, ...result } = await publishPictures(onTheInternet, request)
    const applicants = await readApplicants(network, address, state.atBlock)
    const uncopied = await copyOtherDossiers(onTheInternet, request, applicants)
    const dossiers = applicants.flatMap(one => [one, ...one.earlier]).map(one => one.dossierHash)
    const isUnused = files.map(
      bytes => unusedHashes.includes(hashPicture(bytes)) && !dossiers.includes(keccak256(bytes)),
    )
    return { ...result, uncopied, unused: file.filter((_, n) => isUnused[n]) }
  },
  json: result => result,
  text({ pictures: all, removed, uncopied, unused }) {
    const count = (...statuses: string[]) => all.filter(({ status }) => statuses.includes(status)).length
    const title = `Pictures: ${count('added', 'kept')} in the site, ${count('failed')} failed, ${count('none')} not named`
    return rows(title, [
      ...all.flatMap(describe),
      ...uncopied.map(
        ({ applicant, problem }): Row => ['not copied', `an application of ${applicant}: ${printable(problem)}`],
      ),
      ...removed.map((file): Row => ['removed', file]),
      ...unused.map(
        (file): Row => [
          'not used',
          `${file}: no accepted dossier that could be read names its hash. Ask for the original file`,
        ],
      ),
    ])
  },
  verify({ pictures: all }) {
    const projectIds = all.flatMap(({ projectId, status }) => (status === 'failed' ? projectId : []))
    if (projectIds.length > 0)
      throw inputError(
        'pictures-failed',
        `the site lacks the picture or the dossier of these projects: ${projectIds.join(', ')}. Run this again later, or ask for the files and give them with --file`,
        { projectIds },
      )
  },
})
