/** A document to save beside the history. */
export interface Output {
  /** The end of the file's name, after that of the data: `-years.csv`. */
  ending: string
  text: string
  /** Stands at the beginning of each file of this kind that this command wrote. */
  mark: string
}
