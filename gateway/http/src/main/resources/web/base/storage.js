// What the browser remembers. The page also works where storage is forbidden, full or damaged.

function shelf(storage) {
  return {
    get(name, otherwise) {
      try {
        const value = JSON.parse(storage().getItem(`tallystick.${name}`));
        return value?.constructor === otherwise.constructor ? value : otherwise;
      } catch {
        return otherwise;
      }
    },
    set(name, value) {
      try {
        storage().setItem(`tallystick.${name}`, JSON.stringify(value));
      } catch {
        // The choice then lasts until the page is loaded again.
      }
    },
  };
}

export const preferences = shelf(() => localStorage);

export const thisTab = shelf(() => sessionStorage);
