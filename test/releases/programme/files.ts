export const ARCHIVE = 'programme.zip.zst'
export const FACTS = 'programme.json'
