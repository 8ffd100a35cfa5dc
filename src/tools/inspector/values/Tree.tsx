import { hotkeysCoreFeature, syncDataLoaderFeature } from "@headless-tree/core"
import { useTree } from "@headless-tree/react"
import type { ReactNode } from "react"
import { isObject } from "../../../protocol/Records.ts"
import { Icon } from "../Widgets.tsx"
import { type Branch, childrenOf, idOf, isAffected, keysOf } from "./Branches.ts"
import { count, preview } from "./Text.ts"

interface Props {
  readonly label: string
  readonly value: unknown
  /** The paths to highlight. */
  readonly changed?: ReadonlyArray<ReadonlyArray<string>>
}

const textLengthMax = 2000

const Summary = ({ value }: { value: unknown }): ReactNode =>
  isObject(value)
    ? <span className="preview">{Array.isArray(value) && `(${count(value.length)}) `}{preview(value)}</span>
    : <span className={`leaf ${typeof value}`}>{preview(value, textLengthMax)}</span>

const Rows = ({ changed, label, root }: Omit<Props, "value"> & { root: Branch }): ReactNode => {
  const branches = new Map([[idOf(root), root]])
  const tree = useTree<Branch>({
    rootItemId: idOf(root),
    getItemName: (item) => item.getItemData().label,
    isItemFolder: (item) => isObject(item.getItemData().value),
    dataLoader: {
      getItem: (id) => branches.get(id)!,
      getChildren: (id) =>
        childrenOf(branches.get(id)!).map((child) => {
          branches.set(idOf(child), child)
          return idOf(child)
        })
    },
    features: [syncDataLoaderFeature, hotkeysCoreFeature]
  })
  tree.scheduleRebuildTree()
  const items = tree.getItems()
  // The focused row may have left the value.
  const tabStop = items.find((item) => item.isFocused()) ?? items[0]
  return (
    <div {...tree.getContainerProps(label)} className="tree">
      {items.map((item) => {
        const branch = item.getItemData()
        return (
          <div
            key={item.getId()}
            {...item.getProps()}
            aria-label={undefined}
            tabIndex={item === tabStop ? 0 : -1}
            onFocus={item.setFocused}
            className={changed?.some((path) => isAffected(branch, path)) ? "changed" : undefined}
            style={{ paddingLeft: 6 + 14 * item.getItemMeta().level }}
          >
            <Icon name="next" />
            {branch.range ? <span className="preview">[{branch.label}]</span> : (
              <>
                <span className="key">{branch.label}:</span> <Summary value={branch.value} />
              </>
            )}
          </div>
        )
      })}
    </div>
  )
}

export const Tree = ({ value, ...rest }: Props): ReactNode => {
  const root = { path: [], label: rest.label, value }
  return keysOf(root).length > 0 ? <Rows root={root} {...rest} /> : (
    <p className="tree">
      <Summary value={value} />
    </p>
  )
}
